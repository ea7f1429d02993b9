//! Follows the redirects of a proxy that has moved the API to another path.

use http::{Method, Request, Response, StatusCode, Uri, header};
use kube::client::Body;
use tower::{Service, ServiceExt};

/// The limit of Go's HTTP client (`net/http/client.go`, defaultCheckRedirect).
const MAX_REDIRECTS: usize = 10;

/// Sends a request, and follows the redirects of a GET within its server. Another server must not
/// get the credentials, and a redirect could turn a dry run into a write.
pub(super) async fn send<S, B>(client: S, request: Request<Body>) -> Result<Response<B>, S::Error>
where
    S: Service<Request<Body>, Response = Response<B>> + Clone,
{
    if request.method() != Method::GET {
        return client.oneshot(request).await;
    }
    let (uri, headers) = (request.uri().clone(), request.headers().clone());
    let mut response = client.clone().oneshot(request).await?;
    for _ in 0..MAX_REDIRECTS {
        let Some(target) = find_target(&uri, &response) else { break };
        let mut request = Request::new(Body::empty());
        *request.uri_mut() = target;
        request.headers_mut().clone_from(&headers);
        response = client.clone().oneshot(request).await?;
    }
    Ok(response)
}

fn find_target<B>(requested: &Uri, response: &Response<B>) -> Option<Uri> {
    // 302 and 303 usually lead to a login page, whose address the user needs to see.
    let has_moved = matches!(
        response.status(),
        StatusCode::MOVED_PERMANENTLY
            | StatusCode::TEMPORARY_REDIRECT
            | StatusCode::PERMANENT_REDIRECT
    );
    if !has_moved {
        return None;
    }
    let location: Uri = response.headers().get(header::LOCATION)?.to_str().ok()?.parse().ok()?;
    let is_path = location.authority().is_none() && !location.path().starts_with("//");
    let is_same_server =
        (location.scheme(), location.authority()) == (requested.scheme(), requested.authority());
    if !is_path && !is_same_server {
        return None;
    }
    let mut target = requested.clone().into_parts();
    target.path_and_query = location.into_parts().path_and_query;
    Uri::from_parts(target).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn target(status: u16, location: &str) -> Option<String> {
        let response = Response::builder().status(status).header("Location", location).body(());
        let requested = Uri::from_static("https://proxy.example/old/api");
        find_target(&requested, &response.unwrap()).map(|uri| uri.to_string())
    }

    #[test]
    fn a_move_within_the_server_is_followed() {
        let moved = Some("https://proxy.example/new/api?limit=1".to_owned());
        assert_eq!(target(307, "/new/api?limit=1"), moved);
        assert_eq!(target(301, "https://proxy.example/new/api?limit=1"), moved);
    }

    #[test]
    fn another_server_and_a_login_page_are_not_followed() {
        let others = [
            "https://other.example/api",
            "//other.example/api",
            "http://proxy.example/api",
            "https://proxy.example:8443/api",
        ];
        for location in others {
            assert_eq!(target(307, location), None, "{location}");
        }
        assert_eq!(target(302, "/login"), None);
    }
}
