//! Decodes each page of a long list on a background thread while the next page downloads.

use std::sync::mpsc;

use bytes::Bytes;
use futures::channel::oneshot;
use tokio::task::JoinHandle;

use super::decode::{BodyReceiver, ListDecoder, ListPage, list_accept_header};
use super::fault::RequestError;
use crate::cluster::kinds::Kind;

/// Maximum number of body chunks queued for the decoder. A full queue blocks the download, which
/// bounds memory use.
const MAX_QUEUED_CHUNKS: usize = 16;

/// A receiver that forwards a page's body to a background decoder.
pub(super) struct BackgroundDecoder {
    kind: Kind,
    text: mpsc::SyncSender<Bytes>,
    pending_page: PendingPage,
}

/// Handles to a page that is being decoded.
pub(super) struct PendingPage {
    /// Resolves to the continue token as soon as it is decoded. API servers send it before the
    /// first object. The channel closes without a value if decoding fails before that.
    pub(super) token: oneshot::Receiver<Option<String>>,
    pub(super) page: JoinHandle<Result<ListPage, RequestError>>,
}

impl BackgroundDecoder {
    pub(super) fn new(kind: Kind) -> Self {
        let (text, chunks) = mpsc::sync_channel(MAX_QUEUED_CHUNKS);
        let (token_sender, token) = oneshot::channel();
        let page = tokio::task::spawn_blocking(move || decode_chunks(kind, &chunks, token_sender));
        Self { kind, text, pending_page: PendingPage { token, page } }
    }
}

fn decode_chunks(
    kind: Kind,
    chunks: &mpsc::Receiver<Bytes>,
    token_sender: oneshot::Sender<Option<String>>,
) -> Result<ListPage, RequestError> {
    let (mut decoder, mut token_sender) = (ListDecoder::new(kind), Some(token_sender));
    while let Ok(bytes) = chunks.recv() {
        decoder.push_chunk(&bytes).map_err(RequestError::Malformed)?;
        if let Some(token) = decoder.continue_token()
            && let Some(token_sender) = token_sender.take()
        {
            // The reader may have abandoned the list.
            let _ = token_sender.send(token.clone());
        }
    }
    let page = decoder.finish()?;
    if let Some(token_sender) = token_sender {
        let _ = token_sender.send(page.continue_token.clone());
    }
    Ok(page)
}

impl BodyReceiver for BackgroundDecoder {
    type Output = PendingPage;

    fn accept_header(&self) -> String {
        list_accept_header(self.kind)
    }

    fn push_chunk(&mut self, bytes: &Bytes) -> Result<(), String> {
        // A closed channel means that decoding failed. The page's task reports that error.
        let _ = self.text.send(bytes.clone());
        Ok(())
    }

    fn finish(self) -> Result<PendingPage, RequestError> {
        Ok(self.pending_page)
    }
}
