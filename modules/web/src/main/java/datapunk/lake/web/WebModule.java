package datapunk.lake.web;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.edge.EdgeModule;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.web.devices.PhoneAddress;
import datapunk.lake.web.events.WebhookVerticle;
import datapunk.lake.web.upload.Uploads;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** HTTP and WebSocket of the lake. */
public final class WebModule implements LakeModule {
    private static final Logger LOG = Logger.getLogger(WebModule.class.getName());
    private static final int MAX_EVENT_LOOPS = 4;
    private static final Duration CLEANING_INTERVAL = Duration.ofHours(6);
    private final Vertx vertx;
    private final Bus bus;
    private final WebConfig config;
    private final EdgeModule edge;
    private final OriginalStore originals;
    private volatile Optional<WebRoutes> routes = Optional.empty();
    private long cleaning = -1;
    private Runnable unsubscribe = () -> {};
    private volatile Runnable unfollowShards = () -> {};
    private volatile Optional<String> webhooks = Optional.empty();
    private volatile Optional<String> deletions = Optional.empty();
    private volatile Optional<String> streetLabels = Optional.empty();
    private volatile WebVerticle.Ports ports = new WebVerticle.Ports(0, 0);
    private volatile Optional<String> deployment = Optional.empty();

    /** The web module on this bus, as the only listener of a lake. */
    public WebModule(Vertx vertx, Bus bus, WebConfig config) {
        this(vertx, bus, config, new EdgeModule(vertx, bus, config.edge(), Optional.empty()), Optional.empty());
    }

    /**
     * The web module on this bus.
     *
     * @param edge what it shares with other listeners
     * @param shared where all hosts keep uploaded files; empty for the folder of uploads
     */
    public WebModule(Vertx vertx, Bus bus, WebConfig config, EdgeModule edge, Optional<ObjectStore> shared) {
        this.originals = new OriginalStore(config.uploads(), shared);
        this.edge = edge;
        this.vertx = vertx;
        this.bus = bus;
        this.config = config;
    }

    @Override
    public String name() {
        return "web";
    }

    /** Starts to listen; fault {@code port-taken}. */
    @Override
    public Future<?> start() {
        var limits = new Uploads.Limits(config.uploadLimit(), config.uploadQuota());
        var uploads = new Uploads(vertx, bus, originals, limits, WebConfig.OWNER);
        var guard = new ConnectionGuard(InstantSource.system(), edge);
        var webRoutes = new WebRoutes(vertx, bus, config, uploads, guard);
        routes = Optional.of(webRoutes);
        return webRoutes
                .shards()
                .follow()
                .onSuccess(following -> unfollowShards = following)
                .compose(_ -> vertx.deployVerticle(
                        () -> new WebVerticle(bus, config, webRoutes, guard, bound -> ports = bound),
                        new DeploymentOptions().setInstances(loops())))
                .compose(id -> deliverWebhooks().map(id))
                .compose(id -> vertx.deployVerticle(webRoutes.deletions())
                        .onSuccess(started -> deletions = Optional.of(started))
                        .map(id))
                .compose(id -> vertx.deployVerticle(webRoutes.streetLabels())
                        .onSuccess(started -> streetLabels = Optional.of(started))
                        .map(id))
                .onSuccess(id -> {
                    deployment = Optional.of(id);
                    unsubscribe = bus.subscribe(
                            IngestApi.ORIGINALS_DELETED, deleted -> uploads.forgetDeleted(deleted.owner()));
                    cleaning = vertx.setPeriodic(1, CLEANING_INTERVAL.toMillis(), _ -> uploads.deleteForgotten());
                    LOG.info(() ->
                            "event=web-listening host=" + config.host() + " port=" + port() + " open=" + config.open());
                });
    }

    private Future<String> deliverWebhooks() {
        return vertx.deployVerticle(new WebhookVerticle(bus, WebConfig.OWNER))
                .onSuccess(id -> webhooks = Optional.of(id));
    }

    private int loops() {
        boolean anyPort = config.port() == 0;
        return anyPort ? 1 : Math.min(MAX_EVENT_LOOPS, Runtime.getRuntime().availableProcessors());
    }

    /** Tells where phones find the lake, which is known only once it has started. */
    public void announce(Supplier<PhoneAddress> address) {
        routes.orElseThrow().announce(address);
    }

    /** The port it listens on, once started. */
    public int port() {
        return ports.main();
    }

    /** The port of plain HTTP on 127.0.0.1 that a lake with a certificate has for its commands; 0 without one. */
    public int commandPort() {
        return ports.commands();
    }

    @Override
    public Future<?> stop() {
        vertx.cancelTimer(cleaning);
        unsubscribe.run();
        unfollowShards.run();
        return Future.join(Stream.of(deployment, webhooks, deletions, streetLabels)
                .flatMap(Optional::stream)
                .map(vertx::undeploy)
                .toList());
    }
}
