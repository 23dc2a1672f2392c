package datapunk.lake.connections.imap;

import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps what a sync imports in memory. */
record RecordingTarget(Path folder, Map<String, String> cursors, List<String> imported, List<FolderCount> counts)
        implements SyncTarget {
    RecordingTarget(Path folder) {
        this(folder, new HashMap<>(), new ArrayList<>(), new ArrayList<>());
    }

    @Override
    public int epoch() {
        return 0;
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
    }

    @Override
    public Path createFile() throws IOException {
        return Files.createTempFile(folder, "sync", "");
    }

    @Override
    public List<String> importFiles(List<NamedFile> files) throws IOException {
        imported.add(Files.readString(files.getFirst().path()));
        return List.of();
    }

    @Override
    public Optional<InputStream> openOriginal(String key) {
        return Optional.empty();
    }

    @Override
    public void reportProgress(String name, long done, long total) {}

    @Override
    public void reportCounts(List<FolderCount> counted) {
        counts.clear();
        counts.addAll(counted);
    }
}
