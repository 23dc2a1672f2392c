package datapunk.lake.connections.source;

import datapunk.lake.bus.connections.FolderCount;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.commons.io.function.IOFunction;

/** A lake that keeps its cursors, originals and counts in memory. */
public final class MemoryTarget implements SyncTarget {
    public final Map<String, String> cursors = new HashMap<>();
    public final Map<String, String> originals = new HashMap<>();
    public final List<String> imported = new ArrayList<>();
    public final List<FolderCount> counts = new ArrayList<>();
    public boolean failsToImport;
    private final Path folder;
    private int epoch;

    /** Keeps its files in a folder. */
    public MemoryTarget(Path folder) {
        this.folder = folder;
    }

    @Override
    public <T> Optional<T> parse(String text, IOFunction<String, T> parser) throws IOException {
        return Optional.of(parser.apply(text));
    }

    /** Makes the next sync a full one. */
    public void startEpoch() {
        epoch++;
    }

    @Override
    public int epoch() {
        return epoch;
    }

    @Override
    public Map<String, String> readCursors(String prefix) {
        var found = new HashMap<>(cursors);
        found.keySet().removeIf(key -> !key.startsWith(prefix));
        return found;
    }

    @Override
    public void saveCursors(Map<String, String> changes) {
        cursors.putAll(changes);
        cursors.values().removeIf(String::isEmpty);
    }

    @Override
    public Path createFile() throws IOException {
        return Files.createTempFile(folder, "sync", "");
    }

    @Override
    public void importFiles(List<NamedFile> files, Function<List<String>, Map<String, String>> changes)
            throws IOException {
        if (failsToImport) {
            throw new IOException("The import failed.");
        }
        List<String> keys = new ArrayList<>();
        for (NamedFile file : files) {
            imported.add(Files.readString(file.path()));
            keys.add("original" + imported.size());
            originals.put(keys.getLast(), imported.getLast());
        }
        saveCursors(changes.apply(keys));
    }

    @Override
    public Optional<InputStream> openOriginal(String key) {
        return Optional.ofNullable(originals.get(key))
                .map(text -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void reportProgress(String name, long done, long total) {}

    @Override
    public void reportCounts(List<FolderCount> reported) {
        counts.clear();
        counts.addAll(reported);
    }
}
