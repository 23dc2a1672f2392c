package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedApi.Head;
import datapunk.lake.bus.store.feed.FeedApi.Watermark;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.store.LockObtainFailedException;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * The index of one account's items. One thread updates it, and any thread may read it. Processes that share the folder
 * take turns: whichever has the lock applies the changes, and the others open its commit.
 */
public final class WordIndex implements Closeable {
    private final Feed feed;
    private final Path path;
    private @Nullable IndexFolder folder;
    private boolean isTidy;
    private volatile boolean isSuspect;
    private volatile boolean isWriting;

    private @Nullable View view;
    private String problem = "";

    /** The result of an update. */
    public enum Outcome {
        CURRENT,
        MORE,
        /** Another process is updating the index. */
        LOCKED
    }

    /** A reader, and how far it is. Its holder closes it. */
    record View(IndexReader reader, Commit commit) implements Closeable {
        static View empty(Commit commit) throws IOException {
            return new View(new MultiReader(), commit);
        }

        @Override
        public void close() throws IOException {
            reader.decRef();
        }
    }

    WordIndex(Feed feed, Path path) {
        this.feed = feed;
        this.path = path;
    }

    /** The current view; an empty one before the first update. */
    synchronized View acquire() throws IOException {
        if (view == null) {
            return View.empty(Commit.NONE);
        }
        view.reader().incRef();
        return view;
    }

    /** Whether the files have been opened. */
    synchronized boolean isOpen() {
        return view != null;
    }

    /** Waits until the view covers a head, an update fails or the time is up. */
    synchronized void await(Head head, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while ((view == null || !view.commit().covers(head)) && problem.isEmpty() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    /** Whether this process is changing the files. */
    public boolean isWriting() {
        return isWriting;
    }

    /** Why the last update failed, or empty. */
    public synchronized String problem() {
        return problem;
    }

    /** Records the result of an update: why it failed, or empty. */
    public synchronized void setProblem(String reason) {
        problem = reason;
        notifyAll();
    }

    /** Makes the next update verify the files, and rebuild the index if they are damaged. */
    public void suspect() {
        isSuspect = true;
    }

    /** Opens the index without changing it, and returns whether it has files. */
    public boolean openFiles() throws IOException {
        if (folder == null && Files.exists(path)) {
            folder = new IndexFolder(path);
            refresh(folder);
        }
        return folder != null;
    }

    /** Applies up to half a minute's worth of changes, and removes deleted text from the files. */
    public Outcome update(BooleanSupplier isStopped) throws IOException {
        if (folder == null) {
            if (!Files.exists(path)) {
                // A lake with nothing but points never needs the files.
                if (!isOpen()) {
                    publish(View.empty(Commit.first(feed.head(Watermark.START))));
                }
                if (advanceIfCurrent()) {
                    return Outcome.CURRENT;
                }
            }
            folder = new IndexFolder(path);
        }
        IndexFolder files = folder;
        if (isSuspect) {
            isSuspect = false;
            files.distrust();
        }
        refresh(files);
        if (isTidy && files.reader() != null && advanceIfCurrent()) {
            return Outcome.CURRENT;
        }
        try (var _ = files.lock()) {
            isWriting = true;
            return write(files, isStopped);
        } catch (LockObtainFailedException e) {
            return Outcome.LOCKED;
        } finally {
            isWriting = false;
        }
    }

    /** Changes to points and measurements only move the watermark in memory. */
    private boolean advanceIfCurrent() throws IOException {
        try (View current = acquire()) {
            Head head = feed.head(current.commit().watermark());
            if (!current.commit().belongsTo(head)
                    || head.backlog() > 0
                    || current.reader().hasDeletions()) {
                return false;
            }
            current.reader().incRef();
            publish(new View(current.reader(), current.commit().at(Watermark.after(head.generation()), head)));
            return true;
        }
    }

    private Outcome write(IndexFolder files, BooleanSupplier isStopped) throws IOException {
        isTidy = false;
        refresh(files);
        Commit commit = files.commit();
        Head head = feed.head(commit.watermark());
        if (!commit.belongsTo(head)) {
            files.clear();
            refresh(files);
            commit = Commit.first(head);
        }
        try (View before = acquire();
                IndexWriter writer = files.writer()) {
            Watermark done = new IndexUpdate(feed, head, before.reader(), writer, isStopped).run(commit.watermark());
            Head latest = feed.head(done);
            if (!latest.follows(head)) {
                return Outcome.MORE; // rolls back, because what was read may have been discarded
            }
            writer.setLiveCommitData(commit.at(done, latest).data().entrySet());
            writer.commit();
            refresh(files);
            // Deleted documents stay in their segment until it is rewritten. After a crash, they still show that.
            do {
                writer.forceMergeDeletes(true);
                ((ConcurrentMergeScheduler) writer.getConfig().getMergeScheduler()).sync();
            } while (writer.hasDeletions() && !isStopped.getAsBoolean());
            writer.commit();
            refresh(files);
            isTidy = true;
            return done.equals(Watermark.after(head.generation())) ? Outcome.CURRENT : Outcome.MORE;
        }
    }

    /**
     * Replaces the documents with those of the index in another folder, in one commit.
     *
     * @return false if another process is updating the index
     */
    boolean replaceWith(Path source) throws IOException {
        if (folder == null) {
            folder = new IndexFolder(path);
        }
        IndexFolder files = folder;
        Files.createDirectories(path);
        try (var _ = files.lock()) {
            isWriting = true;
            files.distrust();
            refresh(files);
            files.replaceWith(source);
            refresh(files);
            return true;
        } catch (LockObtainFailedException e) {
            return false;
        } finally {
            isWriting = false;
        }
    }

    Path path() {
        return path;
    }

    private void refresh(IndexFolder files) throws IOException {
        if (files.refresh() || !isOpen()) {
            IndexReader reader = files.reader();
            if (reader == null) {
                publish(View.empty(Commit.NONE));
            } else {
                reader.incRef();
                publish(new View(reader, files.commit()));
            }
        }
    }

    private synchronized void publish(View next) throws IOException {
        View previous = view;
        view = next;
        notifyAll();
        IOUtils.close(previous);
    }

    @Override
    public synchronized void close() throws IOException {
        IOUtils.close(view, folder);
        view = null;
    }
}
