package datapunk.lake.ingest.source;

import datapunk.lake.formats.TemporaryFolders;
import datapunk.lake.objects.Scratch;
import java.io.IOException;
import java.nio.file.Path;

/** A reader's temporary folder. It is in the lake's private folder, where the next start deletes it after a crash. */
record ScratchFolder(Scratch scratch) implements TemporaryFolders.Folder {
    /** Such folders in a parent, which may be missing. */
    static TemporaryFolders in(Path parent) {
        return () -> new ScratchFolder(Scratch.create(parent, 0, "a file"));
    }

    @Override
    public Path path() {
        return scratch.path();
    }

    @Override
    public void requireSpace(long bytes) throws IOException {
        Scratch.requireSpace(path().resolveSibling(""), bytes, "copy the database");
    }

    @Override
    public void close() throws IOException {
        scratch.close();
    }
}
