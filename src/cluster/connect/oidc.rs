//! The `oidc` auth provider (`k8s.io/client-go/plugin/pkg/client/auth/oidc/oidc.go`).
//!
//! kube's implementation is not used. It does not save refreshed tokens, which logs kubectl out if
//! refresh tokens are single-use. It also requires a client secret, and supports neither the
//! issuer's CA nor a proxy.

use std::collections::HashMap;
use std::path::PathBuf;

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{Method, Request};
use http_body_util::BodyExt;
use jiff::{SignedDuration, Timestamp};
use kube::Config;
use kube::client::Body;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use tokio::sync::Mutex;

use crate::text::quoted::quote;

use super::error::{ConnectError, without_password};
use super::{CONNECT_TIMEOUT, Environment, file, proxy, tls, transport};

/// A token counts as expired this long before its actual expiry.
const EXPIRY_MARGIN: SignedDuration = SignedDuration::from_secs(10);

/// The `config` map of an `auth-provider`.
pub(super) type ProviderConfig = HashMap<String, String>;

/// The OIDC session of a kubeconfig user.
pub(super) struct OidcSession {
    /// The kubeconfig file that stores the tokens, under the entry for `user`.
    pub(super) file: PathBuf,
    pub(super) user: String,
    pub(super) environment: Environment,
    pub(super) settings: Mutex<ProviderConfig>,
}

#[derive(Deserialize)]
struct Discovery {
    token_endpoint: String,
}

#[derive(Deserialize)]
struct Tokens {
    id_token: Option<String>,
    refresh_token: Option<String>,
}

fn oidc_error(message: String) -> ConnectError {
    ConnectError::Oidc { message: quote(&message) }
}

impl OidcSession {
    /// Returns a valid ID token. Refreshes an expired one and saves it to the kubeconfig, as
    /// kubectl does.
    pub(super) async fn id_token(&self) -> Result<String, ConnectError> {
        // Hold the lock during the refresh, because a refresh token may be single-use.
        let mut settings = self.settings.lock().await;
        if let Some(token) = non_empty_setting(&settings, "id-token")
            && token_expiry(token)? > Timestamp::now() + EXPIRY_MARGIN
        {
            return Ok(token.to_owned());
        }
        let tokens = self.renew(&settings).await?;
        let token = tokens.id_token.ok_or_else(|| {
            oidc_error(
                "the issuer renewed the login without an ID token: it was made without the scope \
                    `openid`, or the issuer gives none"
                    .to_owned(),
            )
        })?;
        let mut renewed = settings.clone();
        renewed.insert("id-token".to_owned(), token.clone());
        if let Some(refresh) = tokens.refresh_token.filter(|refresh| !refresh.is_empty()) {
            renewed.insert("refresh-token".to_owned(), refresh);
        }
        file::save_tokens(&self.file, &self.user, &renewed).map_err(|error| {
            oidc_error(format!(
                "the renewed tokens cannot be kept in {}: {error}",
                self.file.display()
            ))
        })?;
        *settings = renewed;
        Ok(token)
    }

    async fn renew(&self, settings: &ProviderConfig) -> Result<Tokens, ConnectError> {
        let (refresh, issuer, client) = (
            required_setting(settings, "refresh-token")?,
            required_setting(settings, "idp-issuer-url")?,
            required_setting(settings, "client-id")?,
        );
        let secret = non_empty_setting(settings, "client-secret").unwrap_or_default();
        let discovery_url =
            format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'));
        let discovery: Discovery =
            self.request_json(settings, &discovery_url, Request::new(Body::empty())).await?;

        // Issuers expect the client credentials either in a Basic header or in the form, so try
        // both (`golang.org/x/oauth2/internal/token.go`, RetrieveToken).
        let pairs = [("grant_type", "refresh_token"), ("refresh_token", refresh)];
        let encoded =
            |text: &str| form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>();
        let login = STANDARD.encode(format!("{}:{}", encoded(client), encoded(secret)));
        let mut request = form_request(&pairs);
        if let Ok(value) = format!("Basic {login}").parse() {
            request.headers_mut().insert(AUTHORIZATION, value);
        }
        if let Ok(tokens) = self.request_json(settings, &discovery.token_endpoint, request).await {
            return Ok(tokens);
        }
        let mut pairs = [&pairs[..], &[("client_id", client), ("client_secret", secret)]].concat();
        pairs.retain(|(_, value)| !value.is_empty());
        self.request_json(settings, &discovery.token_endpoint, form_request(&pairs)).await
    }

    /// Sends a request to the issuer and parses the JSON response.
    async fn request_json<T: DeserializeOwned>(
        &self,
        settings: &ProviderConfig,
        url: &str,
        mut request: Request<Body>,
    ) -> Result<T, ConnectError> {
        let shown_url = without_password(url);
        let request_error = |error: String| oidc_error(format!("{shown_url}: {error}"));
        let mut parts = url
            .parse::<http::Uri>()
            .map_err(|error| request_error(error.to_string()))?
            .into_parts();
        // The client appends each request's path to its base URL, so split the URL into the two.
        let path = parts.path_and_query.replace(http::uri::PathAndQuery::from_static("/"));
        *request.uri_mut() = path.map(http::Uri::from).unwrap_or_default();
        let mut config = Config::new(
            http::Uri::from_parts(parts).map_err(|error| request_error(error.to_string()))?,
        );
        config.connect_timeout = Some(CONNECT_TIMEOUT);
        config.root_cert =
            issuer_ca(settings)?.as_deref().map(tls::parse_certificates).transpose()?;
        config.proxy_url = match proxy::environment_proxy(url, &self.environment) {
            Some(url) => Some(proxy::parse_proxy_url(&url).map_err(request_error)?),
            None => None,
        };
        if config.cluster_url.scheme_str() == Some("http") {
            config.root_cert = Some(Vec::new());
        }
        let client = transport::build_client(&config, tls::client_config(&config)?)?;
        let exchange = async {
            let response = client.send(request).await?;
            let status = response.status();
            Ok::<_, kube::Error>((status, response.into_body().collect().await?.to_bytes()))
        };
        let response = tokio::time::timeout(CONNECT_TIMEOUT, exchange).await;
        let (status, body) = response
            .map_err(|_| request_error(format!("no answer within {CONNECT_TIMEOUT:?}")))?
            .map_err(|error| request_error(super::root_cause(&error)))?;
        if !status.is_success() {
            // An error response contains no token, so it is safe to show (RFC 6749, section 5.2).
            return Err(request_error(format!("{status}: {}", String::from_utf8_lossy(&body))));
        }
        serde_json::from_slice(&body)
            .map_err(|_| request_error("it does not answer like an issuer of tokens".to_owned()))
    }
}

fn non_empty_setting<'a>(settings: &'a ProviderConfig, name: &str) -> Option<&'a str> {
    settings.get(name).map(String::as_str).filter(|value| !value.is_empty())
}

/// Returns a setting without which the ID token cannot be refreshed.
fn required_setting<'a>(settings: &'a ProviderConfig, name: &str) -> Result<&'a str, ConnectError> {
    non_empty_setting(settings, name).ok_or_else(|| {
        oidc_error(format!("the ID token has expired, and the kubeconfig gives no {name}"))
    })
}

fn form_request(pairs: &[(&str, &str)]) -> Request<Body> {
    let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
    let mut request = Request::new(Body::from(form.into_bytes()));
    *request.method_mut() = Method::POST;
    let kind = http::HeaderValue::from_static("application/x-www-form-urlencoded");
    request.headers_mut().insert(CONTENT_TYPE, kind);
    request
}

/// Returns the issuer's CA certificates as PEM, if any are configured.
fn issuer_ca(settings: &ProviderConfig) -> Result<Option<Vec<u8>>, ConnectError> {
    let ca_error = |message: String| ConnectError::CredentialData {
        what: "the issuer's certificate authority",
        message,
    };
    if let Some(data) = non_empty_setting(settings, "idp-certificate-authority-data") {
        return STANDARD.decode(data).map(Some).map_err(|error| ca_error(error.to_string()));
    }
    match non_empty_setting(settings, "idp-certificate-authority") {
        Some(path) => {
            std::fs::read(path).map(Some).map_err(|error| ca_error(format!("{path}: {error}")))
        }
        None => Ok(None),
    }
}

/// Returns the time in a JWT's `exp` claim, without verifying the signature.
fn token_expiry(token: &str) -> Result<Timestamp, ConnectError> {
    #[derive(Deserialize)]
    struct Claims {
        exp: f64,
    }
    let claims = token
        .split('.')
        .nth(1)
        .and_then(|part| URL_SAFE_NO_PAD.decode(part.trim_end_matches('=')).ok());
    claims
        .and_then(|claims| serde_json::from_slice::<Claims>(&claims).ok())
        .and_then(|claims| Timestamp::from_second(claims.exp as i64).ok())
        .ok_or_else(|| {
            oidc_error("the ID token in the kubeconfig is not a JWT with an expiry time".to_owned())
        })
}
