package datapunk.lake.ingest.watch;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.FolderApi;
import datapunk.lake.bus.ingest.FolderApi.LeaveFolder;
import datapunk.lake.bus.ingest.FolderApi.WatchFolder;
import datapunk.lake.bus.ingest.FolderApi.WatchedFolder;
import datapunk.lake.bus.ingest.FolderApi.WatchedFolders;
import datapunk.lake.bus.store.FolderStoreApi;
import datapunk.lake.bus.store.FolderStoreApi.AddFolder;
import datapunk.lake.bus.store.FolderStoreApi.StoredFolder;
import datapunk.lake.bus.store.FolderStoreApi.StoredFolders;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.bucket.Buckets;
import datapunk.lake.objects.originals.FileStores;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Answers the calls of {@link FolderApi}. Of all processes on a data folder, one watches the folders; if it ends, another
 * one takes over.
 */
public final class FolderVerticle extends VerticleBase {
    private final Bus bus;
    private final FormatReaders readers;
    private final Buckets buckets;
    private final SingleWatcher single;
    private final Settings settings;
    private final Map<String, FolderWatcher> watchers = new HashMap<>();

    /**
     * Imports what these readers can read.
     *
     * @param stores its temporary folder is shared by all processes on the data folder
     * @param pollInterval time between two looks at the list of folders
     * @param keepOriginals whether the lake copies the files of a folder that does not say otherwise
     */
    public FolderVerticle(
            Bus bus, FormatReaders readers, FileStores stores, Duration pollInterval, boolean keepOriginals) {
        this(bus, readers, stores, new Settings(pollInterval, FolderWatcher.Timing.DEFAULT, keepOriginals));
    }

    record Settings(Duration pollInterval, FolderWatcher.Timing timing, boolean keepOriginals) {}

    FolderVerticle(Bus bus, FormatReaders readers, FileStores stores, Settings settings) {
        this.bus = bus;
        this.readers = readers;
        this.buckets = stores.buckets();
        this.single = new SingleWatcher(stores.temporary().resolve("watch.lock"));
        this.settings = settings;
    }

    @Override
    public Future<?> start() {
        bus.answer(FolderApi.WATCH, this::watch);
        bus.answer(FolderApi.LEAVE, this::leave);
        bus.answer(FolderApi.LIST, question -> list(question.owner()));
        vertx.setPeriodic(1, settings.pollInterval().toMillis(), _ -> follow());
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        watchers.values().forEach(FolderWatcher::close);
        watchers.clear();
        single.close();
        return Future.succeededFuture();
    }

    private Future<Done> watch(WatchFolder watch) {
        return vertx.executeBlocking(
                        () -> BucketUrl.isUrl(watch.path()) ? presentInBucket(watch) : present(watch), false)
                .compose(add -> bus.ask(FolderStoreApi.ADD, Objects.requireNonNull(add)))
                .compose(this::followed);
    }

    /** The folder as it is now. What is in it already was not asked for. */
    private static AddFolder present(WatchFolder watch) {
        try {
            Path path = Path.of(watch.path()).toRealPath();
            if (!Files.isDirectory(path)) {
                throw Fault.user(
                                "file-missing",
                                path + " is not a folder. To import a file, use: " + CommandName.with("import FILE"))
                        .exception();
            }
            var folder = new StoredFolder(
                    watch.owner(), path.toString(), KindSelection.parse(watch.without()), watch.keep());
            return new AddFolder(folder, FolderListing.of(path).files());
        } catch (IOException e) {
            throw Fault.user("file-missing", "The folder " + watch.path() + " does not exist or is not readable.")
                    .exception();
        }
    }

    private AddFolder presentInBucket(WatchFolder watch) {
        BucketUrl url = BucketUrl.parse(watch.path()).trimmed();
        try {
            if (!url.key().isEmpty() && buckets.open(url.root()).find(url.key()).isPresent()) {
                throw Fault.user(
                                "file-missing",
                                url + " is not a prefix. To import an object, use: " + CommandName.with("import URL"))
                        .exception();
            }
            var folder =
                    new StoredFolder(watch.owner(), url.toString(), KindSelection.parse(watch.without()), watch.keep());
            return new AddFolder(
                    folder, WatchedLocation.of(folder.path(), buckets).list().files());
        } catch (IOException e) {
            throw InputSource.fault(e);
        }
    }

    private Future<Done> leave(LeaveFolder leave) {
        return bus.ask(FolderStoreApi.REMOVE, new FolderStoreApi.RemoveFolder(leave.owner(), leave.path()))
                .compose(this::followed);
    }

    private Future<Done> followed(Done done) {
        return follow().otherwise(Done.DONE).map(_ -> done);
    }

    private Future<WatchedFolders> list(Owner owner) {
        return bus.ask(FolderStoreApi.LIST, new FolderStoreApi.ListFolders())
                .map(stored -> new WatchedFolders(stored.folders().stream()
                        .filter(folder -> folder.owner().equals(owner))
                        .map(this::told)
                        .toList()));
    }

    private WatchedFolder told(StoredFolder folder) {
        FolderWatcher watcher = watchers.get(key(folder));
        return new WatchedFolder(
                folder.path(),
                KindSelection.listNames(folder.without()),
                folder.keep().orElse(settings.keepOriginals()),
                watcher == null ? List.of() : watcher.news());
    }

    /** Watches exactly the folders of the list, if no other process does. */
    private Future<Done> follow() {
        return vertx.executeBlocking(single::isThisProcess)
                .compose(isThis -> Boolean.TRUE.equals(isThis)
                        ? bus.ask(FolderStoreApi.LIST, new FolderStoreApi.ListFolders())
                                .map(this::follow)
                        : Future.succeededFuture(Done.DONE));
    }

    private Done follow(StoredFolders stored) {
        var gone = new HashSet<>(watchers.keySet());
        for (StoredFolder folder :
                stored.folders().stream().map(this::applyDefault).toList()) {
            if (stored.fenced().contains(folder.owner())) {
                continue;
            }
            gone.remove(key(folder));
            FolderWatcher before = watchers.get(key(folder));
            if (before == null || !before.folder().equals(folder)) {
                if (before != null) {
                    before.close();
                }
                watchers.put(key(folder), new FolderWatcher(bus, readers, folder, settings.timing(), buckets).start());
            }
        }
        gone.forEach(key -> Objects.requireNonNull(watchers.remove(key)).close());
        return Done.DONE;
    }

    private StoredFolder applyDefault(StoredFolder folder) {
        boolean keep = folder.keep().orElse(settings.keepOriginals());
        return new StoredFolder(folder.owner(), folder.path(), folder.without(), Optional.of(keep));
    }

    private static String key(StoredFolder folder) {
        return folder.owner().shard() + " " + folder.path();
    }
}
