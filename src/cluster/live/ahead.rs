//! Decodes each page of a long list on a background thread while the next page downloads.

use std::sync::mpsc;

use bytes::Bytes;
use futures::channel::oneshot;
use tokio::task::JoinHandle;

use super::Fault;
use super::decode::{ListDecoder, Page, Receiver, accepts};
use crate::cluster::kinds::Kind;

/// Maximum number of body chunks queued for the decoder. A full queue blocks the download, which
/// bounds memory use.
const MAX_QUEUED_CHUNKS: usize = 16;

/// A receiver that forwards a page's body to a background decoder.
pub(super) struct BackgroundDecoder {
    kind: Kind,
    text: mpsc::SyncSender<Bytes>,
    begun: PendingPage,
}

/// Handles to a page that is being decoded.
pub(super) struct PendingPage {
    /// Resolves to the continue token as soon as it is decoded. API servers send it before the
    /// first object. The channel closes without a value if decoding fails before that.
    pub(super) token: oneshot::Receiver<Option<String>>,
    pub(super) page: JoinHandle<Result<Page, Fault>>,
}

impl BackgroundDecoder {
    pub(super) fn new(kind: Kind) -> Self {
        let (text, arriving) = mpsc::sync_channel(MAX_QUEUED_CHUNKS);
        let (tell, token) = oneshot::channel();
        let page = tokio::task::spawn_blocking(move || decode(kind, &arriving, tell));
        Self { kind, text, begun: PendingPage { token, page } }
    }
}

fn decode(
    kind: Kind,
    arriving: &mpsc::Receiver<Bytes>,
    tell: oneshot::Sender<Option<String>>,
) -> Result<Page, Fault> {
    let (mut decoder, mut tell) = (ListDecoder::new(kind), Some(tell));
    while let Ok(bytes) = arriving.recv() {
        decoder.take(&bytes).map_err(Fault::Malformed)?;
        if let Some(token) = decoder.token()
            && let Some(tell) = tell.take()
        {
            // The reader may have abandoned the list.
            let _ = tell.send(token.clone());
        }
    }
    let page = decoder.finish()?;
    if let Some(tell) = tell {
        let _ = tell.send(page.token.clone());
    }
    Ok(page)
}

impl Receiver for BackgroundDecoder {
    type Output = PendingPage;

    fn accepts(&self) -> String {
        accepts(self.kind)
    }

    fn take(&mut self, bytes: &Bytes) -> Result<(), String> {
        // A closed channel means that decoding failed. The page's task reports that error.
        let _ = self.text.send(bytes.clone());
        Ok(())
    }

    fn finish(self) -> Result<PendingPage, Fault> {
        Ok(self.begun)
    }
}
