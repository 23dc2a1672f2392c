package datapunk.lake.search.index;

import datapunk.lake.bus.media.PendingTexts;
import datapunk.lake.bus.store.feed.FeedApi.Head;
import datapunk.lake.bus.store.feed.FeedApi.Presence;
import datapunk.lake.bus.store.feed.FeedApi.Watermark;
import datapunk.lake.search.index.WordIndex.View;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Everything of one account that is indexed. Thread-safe. */
public final class AccountIndex {
    /** How long a search waits for recent changes to be indexed. */
    private static final Duration WAIT = Duration.ofSeconds(3);

    /** With more items to index, waiting is pointless, and the search uses what there is. */
    private static final long SHORT_BACKLOG = 100_000;

    private static final long SHORT_BACKLOG_DURING_IMPORT = 2_000;

    /** Fewer items are indexed too quickly to hold other work back for them. */
    private static final long PRIORITY_BACKLOG = 2_000;

    private final Feed feed;
    private final WordIndex words;
    private final DerivedIndex derived;
    private final Runnable requestUpdate;
    private final LongAdder searches = new LongAdder();
    private volatile boolean wasFarBehind;

    /** An index in this folder. {@code requestUpdate} makes the indexing thread update it at once. */
    public AccountIndex(Feed feed, Path folder, Runnable requestUpdate) {
        this.feed = feed;
        this.words = new WordIndex(feed, folder);
        this.derived = new DerivedIndex(feed);
        this.requestUpdate = requestUpdate;
    }

    /** The index of the items. */
    public WordIndex words() {
        return words;
    }

    /** The state of the database, with the backlog of this index. */
    public Head head() throws IOException {
        try (View view = words.acquire()) {
            return head(view);
        }
    }

    /** Whether an import of the account is running. */
    public boolean isImporting() {
        return feed.isImporting();
    }

    /** Whether the backlog was long when last read, and still is. Words then come before any work on embeddings. */
    public boolean isFarBehind() throws IOException {
        return wasFarBehind && head().backlog() > SHORT_BACKLOG;
    }

    /** Whether so many items are left to index that embedding and other background work should wait. */
    public static boolean hasPriority(Head head) {
        return head.backlog() > PRIORITY_BACKLOG;
    }

    /**
     * The texts that are still to come. A text that is stored later is among them, so a snapshot that is taken afterwards
     * misses none unnoticed.
     */
    public PendingTexts countPendingTexts() {
        return feed.countPendingTexts();
    }

    /** A snapshot for a search, which has the latest commit unless indexing it takes long. It waits for no text. */
    public IndexSnapshot forSearch() throws IOException {
        searches.increment();
        PendingTexts texts = countPendingTexts();
        Head head;
        try (View view = words.acquire()) {
            head = head(view);
            if (isCurrent(view, head)) {
                return snapshot(view, head, new IndexLag(false, texts), false);
            }
        }
        requestUpdate.run();
        if (!words.isOpen() || head.backlog() <= (head.importing() ? SHORT_BACKLOG_DURING_IMPORT : SHORT_BACKLOG)) {
            try {
                words.await(head, WAIT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
        try (View view = words.acquire()) {
            Head latest = head(view);
            boolean isCurrent = isCurrent(view, latest) || view.commit().covers(head);
            return snapshot(view, latest, new IndexLag(!isCurrent, texts), false);
        }
    }

    /** A snapshot as the index is now. It has all notes, but perhaps not all places and trips, and counts no texts. */
    public IndexSnapshot forBackground() throws IOException {
        try (View view = words.acquire()) {
            Head head = head(view);
            return snapshot(view, head, new IndexLag(!isCurrent(view, head), PendingTexts.NONE), true);
        }
    }

    /** The number of searches since this process started. */
    public long searches() {
        return searches.sum();
    }

    Feed feed() {
        return feed;
    }

    List<Presence> track() {
        return derived.track();
    }

    PlaceDirectory directory() {
        return derived.directory();
    }

    private Head head(View view) {
        Watermark watermark = view.commit().watermark();
        Head head = feed.head(watermark);
        if (!view.commit().belongsTo(head) && !watermark.equals(Watermark.START)) {
            head = feed.head(Watermark.START);
        }
        wasFarBehind = head.backlog() > SHORT_BACKLOG;
        return head;
    }

    private static boolean isCurrent(View view, Head head) {
        return view.commit().belongsTo(head) && head.backlog() == 0;
    }

    private IndexSnapshot snapshot(View view, Head head, IndexLag lag, boolean onlyNotes) throws IOException {
        DerivedIndex.Contents contents = derived.at(head, onlyNotes);
        if (view.commit().belongsTo(head)) {
            return new IndexSnapshot(this, view.reader(), contents, head, lag);
        }
        try (View empty = View.empty(Commit.NONE)) {
            return new IndexSnapshot(this, empty.reader(), contents, head, new IndexLag(true, lag.texts()));
        }
    }
}
