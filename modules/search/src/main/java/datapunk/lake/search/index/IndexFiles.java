package datapunk.lake.search.index;

import datapunk.lake.search.index.WordIndex.Outcome;
import datapunk.lake.search.index.WordIndex.View;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.lucene.util.IOUtils;

/** Measures, verifies and rebuilds the files of an account's text index while it is in use. Calls block. */
public record IndexFiles(AccountIndex index) {

    /** Their size. */
    public long bytes() {
        File[] files = index.words().path().toFile().listFiles();
        return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
    }

    /** The number of deleted documents that are still in them. */
    public long deleted() throws IOException {
        try (View view = index.words().acquire()) {
            return view.reader().numDeletedDocs();
        }
    }

    /** Why they are damaged, or empty. */
    public String verify() throws IOException {
        try (View view = index.words().acquire()) {
            return IndexFolder.verify(index.words().path(), view.reader().maxDoc() > 0);
        }
    }

    /** Builds a second index from the database. */
    public void buildReplacement(BooleanSupplier isStopped) throws IOException {
        deleteReplacement();
        try (var fresh = new WordIndex(index.feed(), replacement())) {
            Outcome outcome;
            do {
                outcome = fresh.update(isStopped);
                if (isStopped.getAsBoolean() || outcome == Outcome.LOCKED) {
                    throw new InterruptedIOException("The rebuild was interrupted");
                }
            } while (outcome == Outcome.MORE);
        }
    }

    /** Switches to the second index, on the thread of the updates. Returns false if another process has the lock. */
    public boolean replace() throws IOException {
        return index.words().replaceWith(replacement());
    }

    /** Deletes the second index. */
    public void deleteReplacement() throws IOException {
        IOUtils.rm(replacement());
    }

    private Path replacement() {
        Path path = index.words().path();
        return path.resolveSibling(path.getFileName() + ".new");
    }
}
