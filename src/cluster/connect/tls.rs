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
use x509_parser::oid_registry::{OID_PKCS1_SHA1WITHRSA, OID_SHA1_WITH_RSA};
use x509_parser::prelude::{ASN1Time, ParsedExtension, parse_x509_certificate};

use crate::text::quoted::quote;

use super::error::ConnectError;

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
        message: quote(&error),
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
/// leaf certificate. It also rejects a server certificate with `CA:TRUE`, which Go accepts.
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

/// Returns whether a certificate with `CA:TRUE` may identify a server, and the root has signed it.
/// webpki does not check such a certificate, so anything unusual is refused: name constraints,
/// other critical extensions and SHA-1.
fn is_server_authority_of(certificate: &[u8], root: &[u8], now: UnixTime) -> bool {
    let (Ok((_, certificate)), Ok((_, root))) =
        (parse_x509_certificate(certificate), parse_x509_certificate(root))
    else {
        return false;
    };
    let now = i64::try_from(now.as_secs()).ok().and_then(|it| ASN1Time::from_timestamp(it).ok());
    let has_known_extensions =
        certificate.extensions().iter().all(|it| match it.parsed_extension() {
            ParsedExtension::ExtendedKeyUsage(usage) => usage.server_auth || usage.any,
            ParsedExtension::BasicConstraints(_)
            | ParsedExtension::KeyUsage(_)
            | ParsedExtension::SubjectAlternativeName(_) => true,
            ParsedExtension::ParseError { .. } => false,
            _ => !it.critical,
        });
    certificate.is_ca()
        && root.is_ca()
        && has_known_extensions
        && now.is_some_and(|now| certificate.validity().is_valid_at(now))
        && matches!(root.name_constraints(), Ok(None))
        && certificate.issuer() == root.subject()
        && ![OID_PKCS1_SHA1WITHRSA, OID_SHA1_WITH_RSA]
            .contains(&certificate.signature_algorithm.algorithm)
        && certificate.verify_signature(Some(root.public_key())).is_ok()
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
                if self.certificates.contains(certificate)
                    || self
                        .certificates
                        .iter()
                        .any(|root| is_server_authority_of(certificate, root, now)) =>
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

#[cfg(test)]
mod tests {
    use rcgen::{
        BasicConstraints, CertificateParams, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    };

    use super::*;

    fn authority(name: &str) -> CertificateParams {
        let mut parameters = CertificateParams::new(vec![name.to_owned()]).unwrap();
        parameters.distinguished_name.push(rcgen::DnType::CommonName, name);
        parameters.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        parameters
    }

    #[test]
    fn a_server_certificate_may_be_an_authority() {
        let key = KeyPair::generate().unwrap();
        let root = authority("root").self_signed(&key).unwrap();
        let verifier = RootPoolVerifier::new(&[root.der().to_vec()]).unwrap();
        let accepts = |server: CertificateParams, signer: &KeyPair| {
            let issuer = Issuer::new(authority("root"), signer);
            let server = server.signed_by(&KeyPair::generate().unwrap(), &issuer).unwrap();
            let name = ServerName::try_from("api").unwrap();
            verifier.verify_server_cert(server.der(), &[], &name, &[], UnixTime::now()).is_ok()
        };
        assert!(accepts(authority("api"), &key));
        assert!(!accepts(authority("other"), &key), "another name");
        assert!(!accepts(authority("api"), &KeyPair::generate().unwrap()), "another key");
        let mut client = authority("api");
        client.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
        assert!(!accepts(client, &key), "only for clients");
        let mut expired = authority("api");
        expired.not_after = rcgen::date_time_ymd(2001, 1, 1);
        assert!(!accepts(expired, &key), "expired");
    }
}
