package datapunk.lake.search;

import datapunk.lake.bus.media.PendingTexts;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.bus.search.SearchStatus.State;
import datapunk.lake.model.Owner;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.photo.AccountPhotos;
import datapunk.lake.search.vector.AccountVectors;
import datapunk.lake.search.vector.Coverage.Progress;
import datapunk.lake.search.vector.Embedder;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;

/** Compares an account's index and embeddings with the database. */
final class StatusReader {
    private static final Duration LOAD_LIMIT = Duration.ofMillis(500);
    private static final String TEXTS_STOPPED =
            "Documents and attachments cannot be read at the moment. The status of the lake says why.";

    private StatusReader() {}

    /**
     * Removed text that is still in a file or an embedding counts as pending, and so do a text that is not extracted yet
     * and a model that is loading. The hint is shown if nothing fails.
     */
    static SearchStatus read(Accounts accounts, Owner owner, String hint) throws IOException {
        return accounts.getModel().use(owner, (vectors, embedder) -> read(accounts.of(owner), vectors, embedder, hint));
    }

    private static SearchStatus read(Accounts.Account account, AccountVectors vectors, Embedder embedder, String hint)
            throws IOException {
        AccountVectors.Loaded loaded = vectors.refresh(account.index().isFarBehind() ? Duration.ZERO : LOAD_LIMIT);
        PendingTexts texts = account.index().countPendingTexts();
        try (IndexSnapshot snapshot = account.index().forBackground()) {
            State state = embedder.state(loaded.isEnabled());
            Progress progress = state != State.ON && loaded.stored().isEmpty()
                    ? new Progress(0, 0, new BitSet())
                    : vectors.coverage(snapshot.reader()).progress();
            boolean isSettled = snapshot.isCurrent()
                    && !snapshot.reader().hasDeletions()
                    && !account.index().words().isWriting();
            boolean hasLeftovers =
                    !loaded.isComplete() || !progress.orphans(loaded.stored()).isEmpty();
            boolean isOn = state == State.ON;
            // Read last, so that its index is at least as new as the one that is reported as settled.
            AccountPhotos.Progress photos = account.photos().readProgress(account.index());
            boolean isErasing = (hasLeftovers && !isOn) || photos.hasLeftovers();
            long words = Math.max(snapshot.head().backlog() + texts.count(), !isSettled || isErasing ? 1 : 0);
            String problem = account.index().words().problem();
            return new SearchStatus(
                    new SearchStatus.Words(
                            snapshot.items(), words, problem.isEmpty() && texts.hasStopped() ? TEXTS_STOPPED : problem),
                    new SearchStatus.Meaning(
                            state,
                            state == State.UNAVAILABLE ? embedder.problem() : hint,
                            embedder.name(),
                            embedder.languages(),
                            progress.embedded(),
                            isOn ? Math.max(progress.missing(), hasLeftovers || embedder.isLoading() ? 1 : 0) : 0),
                    photos.status());
        }
    }
}
