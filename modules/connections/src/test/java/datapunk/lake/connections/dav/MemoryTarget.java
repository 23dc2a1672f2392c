package datapunk.lake.connections.dav;

import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.connections.source.SyncTarget;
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

/** A lake that keeps its cursors, originals and counts in memory. */
final class MemoryTarget implements SyncTarget {
    final Map<String, String> cursors = new HashMap<>();
    final Map<String, String> originals = new HashMap<>();
    final List<String> imported = new ArrayList<>();
    final List<FolderCount> counts = new ArrayList<>();
    private final Path folder;
    private int epoch;

    MemoryTarget(Path folder) {
        this.folder = folder;
    }

    /** Makes the next sync a full one. */
    void startEpoch() {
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
    public List<String> importFiles(List<NamedFile> files) throws IOException {
        List<String> keys = new ArrayList<>();
        for (NamedFile file : files) {
            imported.add(Files.readString(file.path()));
            keys.add("original" + imported.size());
            originals.put(keys.getLast(), imported.getLast());
        }
        return keys;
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
