package datapunk.lake.connections.source;

import datapunk.lake.bus.connections.FolderCount;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.commons.io.function.IOFunction;

/** The lake during one sync. The thread is interrupted once the user has paused, changed or removed the connection. */
public interface SyncTarget {
    /** Returns a number that changes whenever everything must be fetched again. A source makes it part of its cursors. */
    int epoch();

    /** Returns the cursors whose keys start with a prefix. */
    Map<String, String> readCursors(String prefix);

    /** Stores cursors in one transaction. An empty value deletes its key. They are in backups, so they hold no secret and no content. */
    void saveCursors(Map<String, String> changes);

    /** Creates an empty file, which is deleted after the sync. */
    Path createFile() throws IOException;

    /**
     * Moves files among the kept originals, imports them together and then saves their cursors. If the process dies
     * meanwhile, the next sync saves them, so that it does not fetch again what may have crashed the lake.
     *
     * @param cursors gets the keys of the originals, in the order of the files
     */
    void importFiles(List<NamedFile> files, Function<List<String>, Map<String, String>> cursors) throws IOException;

    /** Opens an original, unless it has been deleted, as it is by an undo. */
    Optional<InputStream> openOriginal(String key) throws IOException;

    /** Parses something from the server outside an import. Returns nothing if that has crashed the lake before, or fails. */
    <T> Optional<T> parse(String text, IOFunction<String, T> parser) throws IOException;

    /** Reports progress. It is cheap enough to be called for every record. */
    void reportProgress(String folder, long done, long total);

    /** Reports how complete the folders are, once all that the counts include is imported. It replaces an earlier report. */
    void reportCounts(List<FolderCount> counts);

    /** A file, and its name in the import report. */
    record NamedFile(Path path, String name) {}
}
