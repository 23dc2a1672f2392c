package datapunk.lake.ingest.source;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.formats.ContentVisitor;
import datapunk.lake.formats.Workspace;
import datapunk.lake.objects.LocalCopy;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoreException.Kind;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.originals.FileStores;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Turns the inputs of an import into local files: paths, uploaded originals and objects in buckets. */
public record InputSource(FileStores stores) {
    /** The fault of a store for which an import waits. */
    public static final String STORAGE_AWAY = "storage-away";

    /** Whether this process can read an input that another one was given. Asks no bucket. */
    public boolean isReadable(InputPath input) {
        if (input.kept() && Files.isReadable(stores.originals().folder().resolve(OriginalsApi.key(input.path())))) {
            return true;
        }
        return BucketUrl.isUrl(input.path())
                ? !input.kept()
                        && stores.buckets()
                                .access()
                                .containsKey(BucketUrl.parse(input.path()).provider())
                : new File(input.path())
                        .canRead(); // Unlike a Path, a File accepts a name that the locale cannot encode.
    }

    /** Whether an input is probably still where it was. Asks no bucket. */
    public boolean isAvailable(InputPath input) {
        return (input.kept() && stores.originals().shared().isPresent()) || isReadable(input);
    }

    /**
     * The input as a local file, which need not exist. Blocks.
     *
     * @param copied receives the size of each part that has been downloaded
     * @throws IOException when the input is lost to this import
     * @throws FaultException {@link #STORAGE_AWAY} when the import should wait; an upload waits for any repair
     */
    public LocalCopy fetch(InputPath input, LongConsumer copied) throws IOException {
        try {
            if (input.kept()) {
                return original(input, copied);
            }
            if (!BucketUrl.isUrl(input.path())) {
                return LocalCopy.inPlace(Path.of(input.path()));
            }
            BucketUrl url = BucketUrl.parse(input.path());
            return LocalCopy.of(stores.buckets().open(url.root()), url.key(), stores.temporary(), copied);
        } catch (StoreException e) {
            if (e.kind() == Kind.UNAVAILABLE || (input.kept() && e.kind() == Kind.REFUSED)) {
                throw Fault.outside(STORAGE_AWAY, e.getMessage()).exception();
            }
            throw e;
        }
    }

    private LocalCopy original(InputPath input, LongConsumer copied) throws IOException {
        var originals = stores.originals();
        String key = OriginalsApi.key(input.path());
        if (originals.size(key).isPresent()) {
            return originals.fetch(key, stores.temporary(), copied);
        }
        // It may be in another data folder on this machine.
        return LocalCopy.inPlace(
                BucketUrl.isUrl(input.path()) ? originals.folder().resolve(key) : Path.of(input.path()));
    }

    /** Where the user has an input. Uploads are stored under their hashes, so only their names tell which belong together. */
    public static String getOrigin(InputPath input) {
        return !input.kept() ? input.path() : input.from().isEmpty() ? input.name() : input.from();
    }

    /** The input with this name in the folder of another one, if there is exactly one. */
    public static Optional<InputPath> findBeside(List<InputPath> inputs, InputPath input, String name) {
        String origin = getOrigin(input);
        String wanted = origin.substring(0, origin.lastIndexOf('/') + 1) + name;
        List<InputPath> found = inputs.stream()
                .filter(other -> getOrigin(other).equals(wanted))
                .distinct()
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** The origins of those inputs that are not read beside each other: objects in buckets, and files that the lake has copied. */
    public static Set<String> listDetached(List<InputPath> inputs) {
        return inputs.stream()
                .filter(input -> input.kept() ? !input.from().isEmpty() : BucketUrl.isUrl(input.path()))
                .map(InputSource::getOrigin)
                .collect(Collectors.toSet());
    }

    /**
     * Reads an input as if the other inputs of its import were beside it.
     *
     * @param detached see {@link #listDetached}
     * @param others opens the inputs beside this one
     */
    public static WalkFunction among(
            Set<String> detached, InputPath input, WalkFunction walk, Workspace.FileOpener others) {
        String origin = getOrigin(input);
        String folder = origin.substring(0, origin.lastIndexOf('/') + 1);
        boolean isOnDisk = !BucketUrl.isUrl(origin);
        return (Path file, String name, ContentVisitor visitor) -> {
            Path original = isOnDisk && !input.from().isEmpty() ? Path.of(origin) : file;
            walk.walk(
                    file,
                    name,
                    visitor,
                    sibling -> detached.contains(folder + sibling)
                            || (isOnDisk && Files.exists(original.resolveSibling(sibling))),
                    others);
        };
    }

    /** The fault for a bucket that a request names and that cannot be listed. */
    public static FaultException fault(IOException error) {
        String message = String.valueOf(error.getMessage());
        return (error instanceof StoreException known && known.kind() == Kind.UNAVAILABLE
                        ? Fault.outside(STORAGE_AWAY, message)
                        : Fault.user("file-missing", message))
                .exception();
    }
}
