package datapunk.lake.ingest.source;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.formats.imessage.IphoneBackup;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.bucket.Buckets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    public static List<StoreWriteApi.InputPath> expand(List<IngestApi.InputPath> inputs, Buckets buckets) {
        var files = new ArrayList<StoreWriteApi.InputPath>();
        for (IngestApi.InputPath input : inputs) {
            if (input.uploaded()) {
                files.add(new StoreWriteApi.InputPath(input.path(), input.name(), true, input.bytes(), 0));
            } else if (BucketUrl.isUrl(input.path())) {
                files.addAll(objects(input, buckets));
            } else {
                expand(input, files);
            }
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

    /** The object that a URL names, or else those below it. */
    private static List<StoreWriteApi.InputPath> objects(IngestApi.InputPath input, Buckets buckets) {
        BucketUrl url = BucketUrl.parse(input.path());
        try {
            Optional<StoredObject> one = url.key().equals(url.prefix())
                    ? Optional.empty()
                    : buckets.open(url.root()).find(url.key());
            if (one.isPresent()) {
                return List.of(object(url, input.name(), one.get()));
            }
            List<StoredObject> below = buckets.open(url).list("");
            if (below.isEmpty()) {
                throw Fault.user("file-missing", url + " does not exist, or contains no files.")
                        .exception();
            }
            return below.stream()
                    .map(found -> object(url.resolve(found.key()), input.name() + "/" + found.key(), found))
                    .toList();
        } catch (IOException e) {
            throw InputSource.fault(e);
        }
    }

    private static StoreWriteApi.InputPath object(BucketUrl url, String name, StoredObject object) {
        String shown = name.replaceAll("\\p{Cc}", "\ufffd");
        return new StoreWriteApi.InputPath(url.toString(), shown, false, object.bytes(), object.modified());
    }

    private static void expand(IngestApi.InputPath inputPath, List<StoreWriteApi.InputPath> files) {
        Path path;
        try {
            path = Path.of(inputPath.path()).toRealPath();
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
            files.add(new StoreWriteApi.InputPath(path.toString(), inputPath.name(), false));
            return;
        }
        try (Stream<Path> inside = Files.walk(path)) {
            if (IphoneBackup.isEncrypted(path)) {
                throw Fault.user("backup-encrypted", IphoneBackup.ENCRYPTED).exception();
            }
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
