package datapunk.lake.media;

import static datapunk.lake.media.serve.FileWork.run;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.media.MediaStatus;
import datapunk.lake.bus.media.ThumbnailsApi;
import datapunk.lake.bus.monitor.HealthReporter;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.document.DocumentService;
import datapunk.lake.media.document.DocumentTools;
import datapunk.lake.media.face.FaceService;
import datapunk.lake.media.image.Renderer;
import datapunk.lake.media.image.Tools;
import datapunk.lake.media.image.VideoConverter;
import datapunk.lake.media.keep.InputKeeper;
import datapunk.lake.media.keep.Rewrites;
import datapunk.lake.media.serve.BackgroundThumbnails;
import datapunk.lake.media.serve.Conversions;
import datapunk.lake.media.serve.FileContents;
import datapunk.lake.media.serve.FileWork;
import datapunk.lake.media.serve.ImmichFiles;
import datapunk.lake.media.serve.MediaFiles;
import datapunk.lake.media.serve.ThumbnailBacklog;
import datapunk.lake.media.serve.Thumbnails;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.source.Sources;
import datapunk.lake.media.work.AccountLanes;
import datapunk.lake.media.work.Copies;
import datapunk.lake.media.work.Maintenance;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import datapunk.lake.pg.job.Job;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the calls of {@link MediaApi}, and starts the background work when imports end or items change. */
final class MediaVerticle extends VerticleBase {
    private static final int CONNECTIONS = 3;
    private static final int READERS = 8;
    private static final int DOWNLOADS = 3;
    private static final int DECODERS = Math.clamp(Runtime.getRuntime().availableProcessors(), 1, 4);
    /** Accounts whose files are located or copied at once. */
    private static final int MAINTENANCE_LANES = 2;

    /** Accounts that take turns for the decoders. */
    private static final int THUMBNAIL_LANES = 8;

    private static final long EVICT_MILLIS = 60_000;
    private static final long SPACE_MILLIS = 20_000;
    private static final int KEY_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Duration AFTER_CHANGE = Duration.ofSeconds(1);

    private static final Future<MediaApi.Playback> NO_STREAM =
            Future.succeededFuture(new MediaApi.Playback(Optional.empty()));

    private final Bus bus;
    private final Database database;
    private final Workspace workspace;
    private final MediaFiles files;
    private final ImmichFiles immich;
    private final FileContents contents;
    private final Conversions conversions;
    private final Thumbnails thumbnails;
    private final ThumbnailBacklog backlog;
    private final Copies copies;
    private final InputKeeper keeper;
    private final Rewrites rewrites;
    private final DocumentService documents;
    private final AccountLanes keepingLanes;
    private final AccountLanes maintenanceLanes;
    private final AccountLanes renderingLanes;
    private final Job maintenance;
    private final Job rendering;
    private final Job keeping;
    private final HealthReporter health;
    private final ExecutorService readers = threads(READERS, "media-read");
    private final ExecutorService downloads = threads(DOWNLOADS, "media-download");
    private final ExecutorService decoders = threads(DECODERS, "media-decode");
    private final ExecutorService converter = threads(1, "media-convert");
    private final ExecutorService faces = threads(READERS, "media-faces");
    private final Map<Owner, MediaApi.LinkKey> interimKeys = new ConcurrentHashMap<>();
    private volatile boolean lacksSpace;

    MediaVerticle(Vertx vertx, Bus bus, MediaConfig config) {
        this.bus = bus;
        health = new HealthReporter(bus, "media");
        database = Database.at(config.databaseUrl());
        workspace = new Workspace(
                bus,
                new Catalogue(
                        database.pool(vertx, Purpose.MEDIA, CONNECTIONS), database.writes(vertx, Purpose.MEDIA, 2)),
                new Sources(config.stores()),
                new FileCache(config.stores().temporary(), InstantSource.system()),
                new Renderer(config.tools()),
                config.folderId());
        files = new MediaFiles(workspace);
        immich = new ImmichFiles(workspace);
        contents = new FileContents(workspace, files);
        conversions = new Conversions(workspace, new VideoConverter(config.tools()), converter);
        thumbnails = new Thumbnails(workspace, files);
        backlog = new ThumbnailBacklog(workspace, thumbnails, DECODERS);
        copies = new Copies(workspace);
        keeper = new InputKeeper(
                workspace, copies, new InputKeeper.Limits(config.keepOriginals(), config.quota()), this::wake);
        keepingLanes = new AccountLanes(
                "media-keep", MAINTENANCE_LANES, workspace::accounts, workspace.unlessFenced(keeper), System::nanoTime);
        keeping = new Job("media-keep", database, keepingLanes, this::checkHealth);
        rewrites = new Rewrites(workspace, database, this::maintain, this::checkHealth);
        documents = new DocumentService(workspace, DocumentTools.installed(), copies, database, this::checkHealth);
        renderingLanes = new AccountLanes(
                "media-thumbnails",
                THUMBNAIL_LANES,
                workspace::accounts,
                workspace.unlessFenced(backlog),
                System::nanoTime);
        rendering = new Job("media-thumbnails", database, renderingLanes, this::checkHealth);
        maintenanceLanes = new AccountLanes(
                "media-maintenance",
                MAINTENANCE_LANES,
                workspace::accounts,
                workspace.unlessFenced(new Maintenance(workspace, copies, this::followFiles, documents::wake)),
                System::nanoTime);
        maintenance = new Job("media-maintenance", database, maintenanceLanes, this::checkHealth);
    }

    private static ExecutorService threads(int count, String name) {
        var pool = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(name).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                MediaApi.OPEN,
                item -> either(
                        item,
                        asset -> run(downloads, () -> immich.open(asset)),
                        () -> run(readers, () -> files.open(item))));
        bus.answer(
                MediaApi.DESCRIBE,
                item -> either(
                        item,
                        asset -> Future.succeededFuture(ImmichFiles.describe(asset)),
                        () -> run(readers, () -> files.describe(item))));
        answerViewer();
        answerBackgroundWork();
        documents.answer(readers, decoders, () -> maintenance.ownProblem().isPresent());
        bus.answer(MediaApi.THUMBNAIL, this::thumbnail);
        bus.answer(MediaApi.OPEN_WHOLE, item -> run(readers, () -> files.open(item, true)));
        bus.answer(MediaApi.LIST_FILES, asked -> run(readers, () -> files.list(asked)));
        bus.answer(MediaApi.STATUS, asked -> run(readers, () -> status(asked.owner(), asked.importId())));
        bus.answer(MediaApi.LINK_KEY, account -> linkKey(account.owner()));
        bus.answer(MediaApi.WAKE, account -> Future.succeededFuture(wake(account.owner())));
        bus.answer(
                MediaApi.RESCAN,
                account -> run(readers, () -> {
                    workspace.catalogue().write("retry", account.owner().shard(), true);
                    documents.retry(account.owner(), true);
                    keeper.retry(account.owner());
                    return wake(account.owner());
                }));
        bus.answer(MediaApi.PURGE, account -> purge(account.owner()));
        bus.subscribe(IngestApi.FINISHED, finished -> wake(finished.owner()));
        bus.subscribe(IngestApi.ORIGINALS_DELETED, deleted -> keep(deleted.owner()));
        bus.subscribe(StoreApi.CHANGED, this::changed);
        bus.subscribe(AccountApi.UNFENCED, account -> {
            wake(account.owner());
            located(account.owner());
        });
        vertx.setPeriodic(EVICT_MILLIS, _ -> evict());
        vertx.setPeriodic(SPACE_MILLIS, _ -> {
            lacksSpace = copies.hasLackedSpace();
            if (lacksSpace) {
                maintenanceLanes.addAll();
                maintenance.request();
            }
            checkHealth();
        });
        maintenance.request();
        keeping.request();
        rewrites.start();
        return health.start(vertx);
    }

    private void answerBackgroundWork() {
        var small = new BackgroundThumbnails(workspace, files, thumbnails, copies);
        bus.answer(ThumbnailsApi.READ, request -> run(readers, () -> small.read(request)));
        bus.answer(ThumbnailsApi.FIND, request -> run(readers, () -> small.find(request)));
    }

    private void answerViewer() {
        bus.answer(
                MediaApi.PLAY, asked -> either(asked.item(), asset -> stream(asset, asked.range()), () -> NO_STREAM));
        bus.answer(
                MediaApi.OPEN_VIDEO,
                item -> either(
                        item,
                        asset -> run(downloads, () -> immich.openVideo(asset)),
                        () -> run(readers, () -> contents.openVideo(item))));
        // The details of an asset are not worth downloading its original.
        bus.answer(
                MediaApi.DETAILS,
                item -> either(
                        item,
                        _ -> Future.succeededFuture(MediaApi.Details.NONE),
                        () -> run(readers, () -> contents.readDetails(item))));
        bus.answer(MediaApi.CONVERT, asked -> convert(asked.item(), asked.format()));
        FaceService.answer(workspace, faces);
    }

    private Future<MediaApi.Conversion> convert(MediaApi.Item item, MediaApi.VideoFormat format) {
        return either(
                item,
                asset -> run(
                        readers,
                        () -> conversions.poll(item.owner(), asset.id(), format, () -> immich.openVideo(asset))),
                () -> run(
                        readers,
                        () -> conversions.poll(
                                item.owner(), contents.findFile(item), format, () -> contents.openVideo(item))));
    }

    /** The decoders are optional, so a missing one is only mentioned. */
    private synchronized void checkHealth() {
        Optional<String> problem = maintenance
                .ownProblem()
                .or(rendering::ownProblem)
                .or(documents::findProblem)
                .or(() -> lacksSpace
                        ? Optional.of("The disk has no room to copy them out of their archive.")
                        : Optional.empty());
        problem = problem.map(why -> "Media files cannot be prepared. " + why)
                .or(() -> keeping.ownProblem().map(why -> "Imported files cannot be copied into the lake. " + why))
                .or(rewrites::findProblem);
        if (problem.isPresent()) {
            health.update(Status.DEGRADED, problem.get());
            return;
        }
        Tools tools = workspace.renderer().tools();
        health.update(
                Status.UP,
                "Previews are made of "
                        + (tools.vips().isPresent() ? "photos" : "JPEG and PNG photos (libvips is not installed)")
                        + (tools.ffmpeg().isPresent()
                                ? " and videos."
                                : ", but not of videos (ffmpeg is not installed)."));
    }

    /** Blocks. */
    private void followFiles(Owner owner) {
        located(owner);
        backlog.recount(owner);
        rewrites.wake(owner);
        keep(owner);
    }

    private void located(Owner owner) {
        renderingLanes.add(owner);
        rendering.request();
        documents.retry(owner, false);
    }

    private Done wake(Owner owner) {
        maintain(owner);
        keep(owner);
        rewrites.wake(owner);
        return Done.DONE;
    }

    private void maintain(Owner owner) {
        maintenanceLanes.add(owner);
        maintenance.request();
    }

    private void keep(Owner owner) {
        keepingLanes.add(owner);
        keeping.request();
    }

    private void changed(Change change) {
        if (change.isErased()) {
            rewrites.wake(change.owner());
        }
        if (change.isEverything()
                || change.kinds().contains(ObservationKind.MEDIA)
                || change.kinds().contains(ObservationKind.MESSAGE)
                || change.kinds().contains(ObservationKind.DOCUMENT)) {
            maintenanceLanes.add(change.owner());
            maintenance.schedule(AFTER_CHANGE);
        }
    }

    /** Serves an item from Immich if it is an asset, and otherwise from an imported file. */
    private <T> Future<T> either(
            MediaApi.Item item, Function<ImmichApi.Asset, Future<T>> remote, Supplier<Future<T>> local) {
        return bus.ask(ImmichApi.FIND, new ImmichApi.FindAsset(item.owner(), item.id()))
                .compose(found -> found.asset().map(remote).orElseGet(local));
    }

    /** A deleted position can be erased only from a whole file. */
    private Future<MediaApi.Playback> stream(ImmichApi.Asset asset, Optional<String> range) {
        if (asset.positionDeleted() || !asset.type().startsWith("video/")) {
            return NO_STREAM;
        }
        return bus.ask(ImmichApi.PLAY, new ImmichApi.Play(asset, range))
                .map(video -> new MediaApi.Playback(Optional.of(video)));
    }

    private Future<MediaApi.Thumbnail> thumbnail(MediaApi.ReadThumbnail request) {
        MediaApi.Item item = request.item();
        boolean isSmall = request.size() == MediaApi.SIZES.getFirst();
        Future<Optional<Body>> stored =
                isSmall ? thumbnails.stored(item.owner(), item.id().item()) : Future.succeededFuture(Optional.empty());
        return stored.compose(found -> found.map(image -> Future.succeededFuture(new MediaApi.Thumbnail(image)))
                .orElseGet(
                        () -> either(item, asset -> proxy(asset, !isSmall, request.shared()), () -> render(request))));
    }

    private Future<MediaApi.Thumbnail> proxy(ImmichApi.Asset asset, boolean preview, boolean isShared) {
        return bus.ask(ImmichApi.IMAGE, new ImmichApi.ReadImage(asset, preview))
                .map(image -> new MediaApi.Thumbnail(image.bytes(), image.type()))
                .compose(image -> isShared || asset.positionDeleted()
                        ? run(readers, () -> immich.erased(image))
                        : Future.succeededFuture(image));
    }

    private Future<MediaApi.Thumbnail> render(MediaApi.ReadThumbnail request) {
        Runnable resume = backlog.pause();
        FileWork<MediaApi.Thumbnail> make = () -> {
            if (request.abandoned().getAsBoolean()) {
                throw MediaFaults.ABANDONED.exception();
            }
            return new MediaApi.Thumbnail(thumbnails.make(request.item(), request.size()));
        };
        return run(decoders, make).onComplete(_ -> resume.run());
    }

    private Future<MediaApi.LinkKey> linkKey(Owner owner) {
        Function<Row, MediaApi.LinkKey> key =
                row -> new MediaApi.LinkKey(Body.wrap(row.getBuffer(0).getBytes()));
        return workspace
                .catalogue()
                .query("secret", key, owner.shard())
                .compose(found -> found.isEmpty()
                        ? workspace.catalogue().update("secret_create", key, owner.shard())
                        : Future.succeededFuture(found))
                .map(found -> found.stream().findFirst().orElseThrow(MediaFaults.UNKNOWN::exception))
                .recover(error -> AccountApi.isMoving(error)
                        ? Future.succeededFuture(interimKey(owner))
                        : Future.failedFuture(error));
    }

    /** A fenced account cannot store its first key. Until it can, its links are valid only in this process. */
    private MediaApi.LinkKey interimKey(Owner owner) {
        return interimKeys.computeIfAbsent(owner, _ -> {
            byte[] key = new byte[KEY_BYTES];
            RANDOM.nextBytes(key);
            return new MediaApi.LinkKey(Body.wrap(key));
        });
    }

    private MediaStatus status(Owner owner, Optional<UUID> importId) throws IOException {
        long uncopied = keeper.count(owner, importId); // first, because a copy can cause another scan
        boolean locating = files.isLocating(owner, importId);
        MediaStatus.Copy copy = copies.status(owner);
        int unsaved = copies.unsavedUploads(owner);
        Tools tools = workspace.renderer().tools();
        return new MediaStatus(
                locating,
                maintenance.isBusy() || rendering.isBusy() ? backlog.count(owner) : 0,
                copy,
                uncopied,
                unsaved,
                tools.vips().isPresent(),
                tools.ffmpeg().isPresent(),
                importId.isPresent()
                        ? keeping.problem().filter(_ -> uncopied > 0).or(maintenance::problem)
                        : problem());
    }

    private Optional<String> problem() {
        return maintenance.problem().or(keeping::problem).or(rendering::problem).or(documents::findProblem);
    }

    private Future<PurgeApi.Remains> purge(Owner owner) {
        return run(readers, () -> new PurgeApi.Remains(workspace.cache().removeAll(owner)));
    }

    private void evict() {
        run(readers, () -> {
            workspace.cache().evict();
            return Done.DONE;
        });
    }

    @Override
    public Future<?> stop() {
        readers.shutdownNow();
        downloads.shutdownNow();
        decoders.shutdownNow();
        converter.shutdownNow();
        faces.shutdownNow();
        return vertx.executeBlocking(
                        () -> {
                            maintenance.stop();
                            keeping.stop();
                            rewrites.stop();
                            rendering.stop();
                            documents.stop();
                            workspace.cache().close();
                            return Done.DONE;
                        },
                        false)
                .eventually(database::close);
    }
}
