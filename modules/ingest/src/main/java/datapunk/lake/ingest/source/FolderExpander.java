package datapunk.lake.ingest.source;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.StoreWriteApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the files that an import has to read. */
public final class FolderExpander {
    private FolderExpander() {}

    /**
     * All files, with folders replaced by the files in them. These are sorted by path, so that the order is always the
     * same. Links and devices inside folders stay in the list, so that the ledger can name and refuse them.
     *
     * @throws datapunk.lake.bus.FaultException {@code file-missing} when a path does not exist or has no files
     */
    public static List<StoreWriteApi.InputPath> expand(List<IngestApi.InputPath> inputs) {
        var files = new ArrayList<StoreWriteApi.InputPath>();
        for (IngestApi.InputPath input : inputs) {
            expand(input, files);
        }
        if (files.isEmpty()) {
            throw Fault.user(
                            "file-missing",
                            inputs.isEmpty()
                                    ? "Nothing to import. Specify at least one file or folder."
                                    : "Nothing to import: " + inputs.getFirst().path() + " contains no files.")
                    .exception();
        }
        return files;
    }

    private static void expand(IngestApi.InputPath inputPath, List<StoreWriteApi.InputPath> files) {
        Path path;
        try {
            path = inputPath.path().toRealPath();
        } catch (IOException e) {
            throw Fault.user("file-missing", inputPath.path() + " does not exist or is not readable.")
                    .exception();
        }
        if (!Files.isReadable(path)) {
            throw Fault.user(
                            "file-missing", "Permission denied: " + inputPath.path() + ". Give the server read access.")
                    .exception();
        }
        if (!Files.isDirectory(path)) {
            files.add(new StoreWriteApi.InputPath(path.toString(), inputPath.name(), inputPath.uploaded()));
            return;
        }
        try (Stream<Path> inside = Files.walk(path)) {
            inside.filter(p -> !Files.isDirectory(p) || Files.isSymbolicLink(p))
                    .sorted()
                    .forEach(p -> files.add(new StoreWriteApi.InputPath(
                            p.toString(), inputPath.name() + "/" + path.relativize(p), false)));
        } catch (IOException | UncheckedIOException e) {
            throw Fault.user("file-missing", "Cannot open a folder in " + inputPath.path() + ": " + e.getMessage())
                    .exception();
        }
    }
}
