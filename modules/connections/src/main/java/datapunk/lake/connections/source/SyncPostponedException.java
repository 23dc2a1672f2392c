package datapunk.lake.connections.source;

import java.time.Instant;

/** Ends a sync that has used up what it may fetch today. Nothing is wrong, but the connection is not complete. */
public final class SyncPostponedException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final Instant resume;
    private final Instant expectedEnd;

    /** Says when the sync may continue, and when it will probably have fetched everything. */
    public SyncPostponedException(Instant resume, Instant expectedEnd) {
        super("The sync continues at " + resume + ".");
        this.resume = resume;
        this.expectedEnd = expectedEnd;
    }

    /** Returns when the sync may continue. */
    public Instant resume() {
        return resume;
    }

    /** Returns when it will probably have fetched everything. */
    public Instant expectedEnd() {
        return expectedEnd;
    }
}
