//! TLS configuration that verifies server certificates as Go does (`crypto/x509/verify.go`).

use std::sync::Arc;

use kube::Config;
use kube::client::ConfigExt;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{WebPkiServerVerifier, verify_server_name};
use rustls::crypto::{CryptoProvider, ring};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme,
};

use super::error::{ConnectError, sanitize};

/// Returns the crypto provider that kube is built with.
#[allow(deprecated, reason = "ring has no post-quantum key exchange, but is quick to build")]
pub(super) fn crypto_provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

/// Parses the certificates in a PEM file. As in Go, invalid ones are skipped if at least one is
/// valid.
pub(super) fn parse_certificates(pem: &[u8]) -> Result<Vec<Vec<u8>>, ConnectError> {
    let (good, broken): (Vec<_>, Vec<_>) = CertificateDer::pem_slice_iter(pem)
        .map(|certificate| certificate.ok().filter(is_usable_root))
        .partition(Option::is_some);
    if good.is_empty() {
        let why = if broken.is_empty() {
            "it holds no certificate in PEM"
        } else {
            "its certificate is broken"
        };
        return Err(ConnectError::CredentialData {
            what: "the certificate authority",
            message: why.to_owned(),
        });
    }
    Ok(good.into_iter().flatten().map(|certificate| certificate.to_vec()).collect())
}

fn is_usable_root(certificate: &CertificateDer<'static>) -> bool {
    RootCertStore::empty().add(certificate.clone()).is_ok()
}

/// Builds the rustls configuration for a server.
pub(super) fn client_config(config: &Config) -> Result<ClientConfig, ConnectError> {
    let settings_error = |error: String| ConnectError::CredentialData {
        what: "the TLS settings",
        message: sanitize(&error),
    };
    let mut tls = config.rustls_client_config().map_err(|error| match error {
        kube::Error::InferKubeconfig(error) => super::kubeconfig_error(error),
        error => settings_error(error.to_string()),
    })?;
    let roots = config.root_cert.as_deref().unwrap_or_default();
    if !config.accept_invalid_certs && !roots.is_empty() {
        let verifier =
            RootPoolVerifier::new(roots).map_err(|error| settings_error(error.to_string()))?;
        tls.dangerous().set_certificate_verifier(Arc::new(verifier));
    }
    Ok(tls)
}

/// A verifier that also accepts a server certificate that is itself in the root pool, as Go's
/// `Verify` does. Plain rustls rejects a self-signed CA certificate used by a server, and a pinned
/// leaf certificate.
#[derive(Debug)]
struct RootPoolVerifier {
    certificates: Vec<CertificateDer<'static>>,
    authorities: Arc<WebPkiServerVerifier>,
}

impl RootPoolVerifier {
    fn new(certificates: &[Vec<u8>]) -> Result<Self, Box<dyn std::error::Error>> {
        let certificates: Vec<CertificateDer<'static>> =
            certificates.iter().cloned().map(CertificateDer::from).collect();
        let mut roots = RootCertStore::empty();
        for certificate in &certificates {
            roots.add(certificate.clone())?;
        }
        Ok(Self {
            authorities: WebPkiServerVerifier::builder_with_provider(
                Arc::new(roots),
                crypto_provider(),
            )
            .build()?,
            certificates,
        })
    }
}

impl ServerCertVerifier for RootPoolVerifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        use CertificateError::{BadSignature, Other, UnknownIssuer};

        match self.authorities.verify_server_cert(certificate, intermediates, name, ocsp, now) {
            // webpki checks the validity period before it returns these errors (its
            // `verify_cert.rs`), so only the name is left to check.
            Err(Error::InvalidCertificate(UnknownIssuer | BadSignature | Other(_)))
                if self.certificates.contains(certificate) =>
            {
                verify_server_name(&ParsedCertificate::try_from(certificate)?, name)?;
                Ok(ServerCertVerified::assertion())
            }
            outcome => outcome,
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.authorities.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.authorities.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.authorities.supported_verify_schemes()
    }
}
