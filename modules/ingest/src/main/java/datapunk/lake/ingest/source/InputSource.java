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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
                : Files.isReadable(Path.of(input.path()));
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

    /** The URLs among the inputs of an import. */
    public static Set<String> urls(List<InputPath> inputs) {
        return inputs.stream()
                .filter(input -> !input.kept() && BucketUrl.isUrl(input.path()))
                .map(InputPath::path)
                .collect(Collectors.toSet());
    }

    /**
     * Reads an input as if the other inputs of its import were beside it.
     *
     * @param urls see {@link #urls}
     * @param others opens the inputs beside this one
     */
    public static WalkFunction among(
            Set<String> urls, InputPath input, WalkFunction walk, Workspace.FileOpener others) {
        if (!urls.contains(input.path())) {
            return (file, name, visitor) ->
                    walk.walk(file, name, visitor, sibling -> Files.exists(file.resolveSibling(sibling)), others);
        }
        String folder = input.path().substring(0, input.path().lastIndexOf('/') + 1);
        return (Path file, String name, ContentVisitor visitor) ->
                walk.walk(file, name, visitor, sibling -> urls.contains(folder + sibling), others);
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
