package datapunk.lake.ingest.source;

import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.formats.ExportFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Groups the inputs of an import into exports: the loose files of a folder, the zip parts of a Takeout, or one archive. */
public final class InputExports {
    private static final Pattern TAKEOUT_PART = Pattern.compile("(?i)(takeout-\\d{8}T\\d{6}Z)-[^/]{0,255}\\.zip$");
    private final List<InputPath> inputs;
    private final Runnable checkCancelled;
    private final Map<String, ExportFiles> exports = new HashMap<>();
    /** Creates the groups of these inputs. The check throws if the import was cancelled. */
    public InputExports(List<InputPath> inputs, Runnable checkCancelled) {
        this.inputs = inputs;
        this.checkCancelled = checkCancelled;
    }
    /** Finds the export of the file that is being read. Other files are not fetched from a bucket for it. */
    public ExportFiles find(InputFile file) {
        Optional<String> group = file.isInPlace() ? findGroup(file.name()) : Optional.empty();
        return group.isEmpty()
                ? new ExportFiles(() -> Map.of(file.name(), file.path()), checkCancelled)
                : exports.computeIfAbsent(group.get(), _ -> new ExportFiles(() -> listFiles(group), checkCancelled));
    }

    private Map<String, Path> listFiles(Optional<String> group) {
        Map<String, Path> files = new LinkedHashMap<>();
        inputs.stream()
                .filter(input -> findGroup(input.name()).equals(group))
                .forEach(input -> files.put(input.name(), Path.of(input.path())));
        return files;
    }

    private static Optional<String> findGroup(String name) {
        return ExportFiles.isArchive(name)
                ? TAKEOUT_PART
                        .matcher(name)
                        .results()
                        .map(part -> part.group(1))
                        .findFirst()
                : Optional.of(name.substring(0, name.indexOf('/') + 1));
    }
}
