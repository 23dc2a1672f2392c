package datapunk.lake.search.index;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.logging.Logger;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.Lock;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/** The files of one index, which several processes may share. Used by one thread. */
final class IndexFolder implements Closeable {
    private static final Logger LOG = Logger.getLogger(IndexFolder.class.getName());
    private static final String LOCK = "update.lock";
    private static final int BUFFER_MB = 32;

    /** Removing one text rewrites its segment, so segments stay small. */
    private static final int SEGMENT_MB = 64;

    /** More and smaller segments than by default: they need fewer merges, and queries mostly count matches anyway. */
    private static final int SEGMENTS_PER_TIER = 30;

    private static final int FLOOR_MB = 4;

    private final Path path;
    private final Directory directory;
    private @Nullable DirectoryReader reader;
    private byte[] commitId = new byte[0];
    private Commit commit = Commit.NONE;
    private boolean isVerified;

    IndexFolder(Path path) throws IOException {
        this.path = path;
        this.directory = FSDirectory.open(path);
    }

    /** The reader of the last refresh, or null if the index is missing or damaged. */
    @Nullable
    DirectoryReader reader() {
        return reader;
    }

    /** The commit of {@link #reader}. */
    Commit commit() {
        return commit;
    }

    /** Makes the next refresh check all checksums. */
    void distrust() {
        isVerified = false;
    }

    /** Opens the latest commit, and returns whether it is another one than before. */
    boolean refresh() throws IOException {
        Files.createDirectories(path);
        DirectoryReader previous = reader;
        try {
            open();
        } catch (IOException | RuntimeException | InternalError e) {
            // A mapped file that was truncated causes an InternalError.
            LOG.warning("event=search-index-damaged folder=" + path + " cause=" + e);
            forget();
            isVerified = false;
        }
        boolean isChanged = previous == null ? reader != null : !previous.equals(reader);
        if (isChanged && previous != null) {
            previous.decRef();
        }
        return isChanged;
    }

    private void open() throws IOException {
        if (!DirectoryReader.indexExists(directory)) {
            forget();
            return;
        }
        SegmentInfos latest = SegmentInfos.readLatestCommit(directory);
        if (isVerified && Arrays.equals(latest.getId(), commitId)) {
            return;
        }
        boolean isSameBuild = Commit.of(latest.getUserData()).build().equals(commit.build());
        DirectoryReader opened = reader != null && isVerified && isSameBuild
                ? DirectoryReader.openIfChanged(reader)
                : DirectoryReader.open(directory);
        if (opened != null) {
            accept(opened);
        }
        commitId = latest.getId();
    }

    private void accept(DirectoryReader opened) throws IOException {
        boolean isAccepted = false;
        try {
            if (!isVerified) {
                checkIntegrity();
            }
            commit = Commit.of(opened.getIndexCommit().getUserData());
            reader = opened;
            isVerified = true;
            isAccepted = true;
        } finally {
            if (!isAccepted) {
                IOUtils.closeWhileHandlingException(opened);
            }
        }
    }

    /** Reads the files without mapping them, which would make the whole index resident in this process. */
    private void checkIntegrity() throws IOException {
        try (Directory unmapped = new NIOFSDirectory(path);
                DirectoryReader checked = DirectoryReader.open(unmapped)) {
            for (LeafReaderContext leaf : checked.leaves()) {
                leaf.reader().checkIntegrity();
            }
        }
    }

    private void forget() {
        reader = null;
        commit = Commit.NONE;
        commitId = new byte[0];
    }

    /** The lock for changing the files. The operating system releases it when a process dies. */
    Lock lock() throws IOException {
        return directory.obtainLock(LOCK);
    }

    /** Deletes the index. Needs the lock. */
    void clear() throws IOException {
        for (String file : directory.listAll()) {
            if (!file.equals(LOCK)) {
                IOUtils.rm(path.resolve(file));
            }
        }
    }

    /** Commits a copy of the index in another folder, or deletes the index if there is none. Needs the lock. */
    void replaceWith(Path source) throws IOException {
        try (Directory other = FSDirectory.open(source)) {
            boolean exists = DirectoryReader.indexExists(other);
            if (reader == null || !exists) {
                clear();
            }
            if (exists) {
                try (IndexWriter writer = writer()) {
                    writer.deleteAll();
                    writer.addIndexes(other);
                    writer.setLiveCommitData(
                            SegmentInfos.readLatestCommit(other).getUserData().entrySet());
                    writer.commit();
                }
            }
        }
    }

    /** Reads all files of the index in a folder, and returns why they are damaged, or empty. Changes nothing. */
    static String verify(Path path, boolean mustExist) {
        if (!mustExist && !Files.exists(path)) {
            return "";
        }
        try (var files = new IndexFolder(path)) {
            files.open();
            return files.reader == null && mustExist ? "The files are missing." : "";
        } catch (IOException | RuntimeException | InternalError e) {
            LOG.warning("event=search-index-damaged folder=" + path + " cause=" + e);
            return "A file is unreadable or has a wrong checksum ("
                    + e.getClass().getSimpleName() + ").";
        }
    }

    /** Opens a writer, which also deletes the files that a killed one has left. Needs the lock. */
    IndexWriter writer() throws IOException {
        var merges = new ConcurrentMergeScheduler();
        merges.setMaxMergesAndThreads(4, 1);
        var config = new IndexWriterConfig()
                .setRAMBufferSizeMB(BUFFER_MB)
                .setCommitOnClose(false)
                .setMaxFullFlushMergeWaitMillis(0)
                .setMergeScheduler(merges)
                .setMergePolicy(new TieredMergePolicy()
                        .setMaxMergedSegmentMB(SEGMENT_MB)
                        .setSegmentsPerTier(SEGMENTS_PER_TIER)
                        .setFloorSegmentMB(FLOOR_MB)
                        .setForceMergeDeletesPctAllowed(0));
        return new IndexWriter(directory, config);
    }

    @Override
    public void close() throws IOException {
        IOUtils.close(reader, directory);
    }
}
