//! Adds expiring credentials to requests, and renews them as needed.

use std::sync::Arc;

use http::header::{AUTHORIZATION, HeaderValue};
use http::{Request, StatusCode};
use kube::Client;
use kube::client::Body;
use tower::BoxError;

use super::error::ConnectError;
use super::exec::ExecPlugin;
use super::oidc::OidcSession;
use super::transport::ReplaceableClient;

/// A source of expiring credentials.
#[derive(Clone)]
pub(super) enum CredentialSource {
    /// An exec credential plugin.
    Plugin(Arc<ExecPlugin>),
    /// An OpenID Connect issuer.
    Oidc(Arc<OidcSession>),
}

impl CredentialSource {
    /// Obtains a valid credential in advance. This may wait for an interactive login.
    pub(super) async fn prefetch(&self) -> Result<(), ConnectError> {
        match self {
            Self::Plugin(plugin) => plugin.credential().await.map(|_| ()),
            Self::Oidc(session) => session.id_token().await.map(|_| ()),
        }
    }

    /// Wraps `client` so that each request carries a current credential.
    pub(super) fn wrap_client(self, client: ReplaceableClient, namespace: String) -> Client {
        let client = Arc::new(client);
        let send = tower::service_fn(move |request| {
            let (source, client) = (self.clone(), client.clone());
            async move { source.send_authenticated(&client, request).await }
        });
        Client::new(send, namespace)
    }

    async fn send_authenticated(
        &self,
        client: &ReplaceableClient,
        mut request: Request<Body>,
    ) -> Result<http::Response<Body>, BoxError> {
        match self {
            Self::Plugin(plugin) => {
                let credential = plugin.credential().await?;
                if let Some(token) = &credential.token {
                    request.headers_mut().insert(AUTHORIZATION, bearer_header(token)?);
                }
                let client = client.for_certificate(credential.leaf_certificate())?;
                let response = client.send(request).await?;
                if response.status() == StatusCode::UNAUTHORIZED {
                    plugin.invalidate(&credential);
                }
                Ok(response)
            }
            Self::Oidc(session) => {
                request
                    .headers_mut()
                    .insert(AUTHORIZATION, bearer_header(&session.id_token().await?)?);
                Ok(client.for_certificate(None)?.send(request).await?)
            }
        }
    }
}

fn bearer_header(token: &str) -> Result<HeaderValue, ConnectError> {
    let mut value = HeaderValue::try_from(format!("Bearer {token}")).map_err(|_| {
        ConnectError::CredentialData {
            what: "the token",
            message: "it holds a line break or another character that cannot be sent".to_owned(),
        }
    })?;
    value.set_sensitive(true);
    Ok(value)
}
