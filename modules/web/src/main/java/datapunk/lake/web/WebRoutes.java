package datapunk.lake.web;

import datapunk.lake.bus.Bus;
import datapunk.lake.edge.outbound.ShardConnections;
import datapunk.lake.mcp.McpEndpoint;
import datapunk.lake.mcp.ask.AskService;
import datapunk.lake.web.account.AccountRoutes;
import datapunk.lake.web.account.DeletionVerticle;
import datapunk.lake.web.account.LocalMembers;
import datapunk.lake.web.alerts.AlertRoutes;
import datapunk.lake.web.api.AnswerSender;
import datapunk.lake.web.api.CorrectionRoutes;
import datapunk.lake.web.api.FolderRoutes;
import datapunk.lake.web.api.HealthRoutes;
import datapunk.lake.web.api.ImportRoutes;
import datapunk.lake.web.api.KindRoutes;
import datapunk.lake.web.api.ListeningRoute;
import datapunk.lake.web.api.QuestionRoutes;
import datapunk.lake.web.api.RemovalRoutes;
import datapunk.lake.web.api.RereadBrake;
import datapunk.lake.web.ask.AskRoute;
import datapunk.lake.web.ask.LlmRoutes;
import datapunk.lake.web.audit.AuditHandler;
import datapunk.lake.web.audit.AuditRoute;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.auth.CredentialChanges;
import datapunk.lake.web.auth.KeyRoutes;
import datapunk.lake.web.auth.OpenAccess;
import datapunk.lake.web.auth.PlainHttpGuard;
import datapunk.lake.web.auth.SameOrigin;
import datapunk.lake.web.auth.SessionRoutes;
import datapunk.lake.web.auth.SignInHandler;
import datapunk.lake.web.backup.BackupRoutes;
import datapunk.lake.web.cache.CacheRoutes;
import datapunk.lake.web.cluster.ClusterRoute;
import datapunk.lake.web.connections.ConnectionRoutes;
import datapunk.lake.web.devices.DeviceRoutes;
import datapunk.lake.web.devices.PhoneAddress;
import datapunk.lake.web.diagnostics.DiagnosticsRoutes;
import datapunk.lake.web.diagnostics.RequestTracing;
import datapunk.lake.web.download.ExportRoutes;
import datapunk.lake.web.download.RecentExports;
import datapunk.lake.web.events.EventRoute;
import datapunk.lake.web.events.WebhookClient;
import datapunk.lake.web.events.WebhookRoutes;
import datapunk.lake.web.export.FormatCheck;
import datapunk.lake.web.forward.HomeShards;
import datapunk.lake.web.forward.ShardProxy;
import datapunk.lake.web.forward.ShardRouter;
import datapunk.lake.web.gallery.GalleryRoutes;
import datapunk.lake.web.geofence.FamilyRoutes;
import datapunk.lake.web.geofence.GeofenceRoutes;
import datapunk.lake.web.indexes.IndexRoutes;
import datapunk.lake.web.live.LiveRoute;
import datapunk.lake.web.mail.ChatRoutes;
import datapunk.lake.web.mail.MailRoutes;
import datapunk.lake.web.media.DocumentRoutes;
import datapunk.lake.web.media.FaceRoutes;
import datapunk.lake.web.media.FormerImmichIds;
import datapunk.lake.web.media.ImmichRoutes;
import datapunk.lake.web.media.MediaRoutes;
import datapunk.lake.web.oidc.OidcRoutes;
import datapunk.lake.web.page.PageRoutes;
import datapunk.lake.web.page.SecurityHeaders;
import datapunk.lake.web.password.PasswordConfirmation;
import datapunk.lake.web.password.PasswordHasher;
import datapunk.lake.web.password.PasswordRoutes;
import datapunk.lake.web.password.PasswordSignIn;
import datapunk.lake.web.pipeline.PipelineRoute;
import datapunk.lake.web.problem.AddressCheck;
import datapunk.lake.web.problem.FailureHandler;
import datapunk.lake.web.problem.UrlLimit;
import datapunk.lake.web.receive.BodyMemory;
import datapunk.lake.web.receive.MappingRoute;
import datapunk.lake.web.receive.ReceiveHandler;
import datapunk.lake.web.receive.Senders;
import datapunk.lake.web.search.AnswerRoutes;
import datapunk.lake.web.search.BrowseRoutes;
import datapunk.lake.web.search.McpRoute;
import datapunk.lake.web.search.ModelRoutes;
import datapunk.lake.web.search.PaymentRoutes;
import datapunk.lake.web.search.PeopleRoutes;
import datapunk.lake.web.search.SearchRoutes;
import datapunk.lake.web.search.SelectionRoutes;
import datapunk.lake.web.search.SpendingRoutes;
import datapunk.lake.web.secondfactor.SecondFactorRoutes;
import datapunk.lake.web.shards.KnownShards;
import datapunk.lake.web.shards.MoveRoutes;
import datapunk.lake.web.shards.PeerRoutes;
import datapunk.lake.web.shards.ShardGate;
import datapunk.lake.web.shards.ShardRoutes;
import datapunk.lake.web.share.ShareGuard;
import datapunk.lake.web.share.ShareRoutes;
import datapunk.lake.web.share.ShareViews;
import datapunk.lake.web.share.VisitorRoutes;
import datapunk.lake.web.share.ZoneRoutes;
import datapunk.lake.web.source.SourceRoutes;
import datapunk.lake.web.streets.PlaceNameRoutes;
import datapunk.lake.web.streets.SharedMapRoutes;
import datapunk.lake.web.streets.StreetLabelVerticle;
import datapunk.lake.web.streets.StreetMapRoutes;
import datapunk.lake.web.streets.TileServerRoutes;
import datapunk.lake.web.upload.UploadRoutes;
import datapunk.lake.web.upload.Uploads;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** All routes in order: receivers, guards, public routes, sign-in, routes that need it, the page. */
final class WebRoutes {
    private static final String DOCUMENT = "datapunk/lake/web/openapi.yaml";
    private static final Duration TILE_PATIENCE = Duration.ofSeconds(15);
    /** At its finest level, the router logs every URL, and with it queries and device keys. */
    private static final Logger ROUTER_LOG = Logger.getLogger("io.vertx.ext.web.impl.RouterImpl");

    private final Vertx vertx;
    private final Bus bus;
    private final WebConfig config;
    private final Uploads uploads;
    private final ConnectionGuard connections;
    private final TileServerRoutes tileServer;
    private final PlaceNameRoutes placeNames;
    private final McpEndpoint mcp;
    private final AskService ask;
    private final DeletionVerticle deletions;
    private final KnownShards shards;
    private final HomeShards homes;
    private final OidcRoutes oidc;
    private final PasswordHasher hasher;
    private final ShareViews sharedViews;
    private final VisitorRoutes visitors;
    private final SharedMapRoutes sharedMap;
    private final BodyMemory bodies = new BodyMemory();
    private final CredentialChanges credentialChanges = new CredentialChanges();
    private final RecentExports recentExports = new RecentExports();
    /** New at every start. */
    private final String startId;

    private volatile Supplier<PhoneAddress> phoneAddress;

    WebRoutes(Vertx vertx, Bus bus, WebConfig config, Uploads uploads, ConnectionGuard connections) {
        this.vertx = vertx;
        this.bus = bus;
        this.config = config;
        this.uploads = uploads;
        this.connections = connections;
        this.tileServer = new TileServerRoutes(vertx, config.maps(), WebConfig.OWNER, TILE_PATIENCE);
        this.placeNames = new PlaceNameRoutes(vertx, bus, config.maps(), TILE_PATIENCE);
        this.deletions = new DeletionVerticle(bus, uploads::filesOf);
        this.shards = new KnownShards(bus);
        this.homes = new HomeShards(bus, shards, connections.edge().limits());
        this.hasher = new PasswordHasher(vertx, connections.edge().limits().passwords());
        this.sharedViews = new ShareViews(bus);
        this.visitors = new VisitorRoutes(bus, sharedViews, hasher);
        this.sharedMap = new SharedMapRoutes(vertx, config.maps(), TILE_PATIENCE, sharedViews::describeForMap);
        this.oidc = new OidcRoutes(
                vertx, bus, config.oidc(), shards, connections.edge().limits());
        this.mcp = new McpEndpoint(bus, config.version());
        this.ask = new AskService(bus, mcp, AskRoute.TIME_LIMIT);
        this.phoneAddress = () -> PhoneAddress.onlyHere(config.port());
        this.startId = UUID.randomUUID().toString().substring(0, 8);
    }

    /** The verticle that completes the deletions which the routes begin. */
    DeletionVerticle deletions() {
        return deletions;
    }

    /** The verticle that looks up the streets of places. */
    StreetLabelVerticle streetLabels() {
        return placeNames.labels();
    }

    /** The shards, which must be known before the first request. */
    KnownShards shards() {
        return shards;
    }

    Router router(LiveRoute live) {
        ROUTER_LOG.setFilter(event -> event.getLevel().intValue() >= Level.FINE.intValue());
        Router router = Router.router(vertx);
        addCommon(router);
        var authenticator = new Authenticator(
                bus, WebConfig.OWNER, config.localKey(), InstantSource.system(), credentialChanges::count);
        var proxy = new ShardProxy(
                bus, shards, new ShardConnections(vertx, config.edge().shardTrust()));
        var shardRouter = new ShardRouter(shards, homes, proxy, config.localKey(), connections::known);
        var receivers = new ReceiveHandler(
                bus,
                new Senders(bus, authenticator, connections.edge().limits(), shardRouter, shards),
                bodies,
                connections::known,
                ReceiveHandler.PATIENCE);
        router.route().handler(receivers);
        addForAllButDevices(router);
        var access = OpenAccess.watch(vertx, bus, config.open());
        var session = new SessionRoutes(bus, access, config.version());
        var health = new HealthRoutes(bus, WebConfig.OWNER);
        var devices = new DeviceRoutes(bus, shards, () -> phoneAddress.get(), InstantSource.system());
        devices.addPublic(router);
        var signInHandler = new SignInHandler(authenticator, access, WebConfig.OWNER);
        health.addPublic(router, signInHandler::caller);
        session.addPublic(router, shardRouter::routeSignIn);
        new PasswordSignIn(bus, hasher, shards, shardRouter).addPublic(router);
        oidc.addPublic(router);
        var members = new LocalMembers(bus, shards, () -> phoneAddress.get(), deletions);
        var accounts = new AccountRoutes(bus, WebConfig.OWNER, config.open(), shards, members);
        new PeerRoutes(bus).add(router);
        accounts.addForCoordinator(router);
        addForVisitors(router, shardRouter);
        forward(router, shardRouter);
        var media = new MediaRoutes(bus, authenticator, InstantSource.system());
        media.addPublic(router);
        var exports = new ExportRoutes(bus, authenticator, recentExports, uploads.originals(), config.version());
        exports.addPublic(router);
        guard(router, signInHandler);
        router.route("/api/*").handler(new FormatCheck()).handler(new AuditHandler(bus));
        media.add(router);
        exports.add(router);
        session.add(router);
        new PasswordRoutes(bus, hasher, access).add(router);
        var passwords = new PasswordConfirmation(bus, hasher);
        new SecondFactorRoutes(bus, passwords, access).add(router);
        new BackupRoutes(bus, passwords, access).add(router);
        oidc.add(router);
        health.add(router);
        devices.add(router);
        accounts.add(router);
        receivers.addProtected(router);
        addProtected(router);
        live.add(router, authenticator);
        new EventRoute(vertx, bus, authenticator).add(router);
        router.route("/api/*").handler(ctx -> ctx.fail(404));
        new PageRoutes(PageRoutes.ROOT).add(router);
        return router;
    }

    /** Adds the handlers that see every request, also those of devices. */
    private void addCommon(Router router) {
        new FormerImmichIds(bus).add(router);
        new FailureHandler().guard(router);
        router.route().handler(new RequestTracing(bus.tracing()));
        router.route().handler(Client.behind(config.edge().proxies()));
        if (config.edge().hasOwnCertificate()) {
            router.route().handler(PlainHttpGuard.marking(config.edge().url()));
        }
        router.route().handler(new ShardGate(shards, connections::known));
        router.route().handler(connections::asked);
        router.route().handler(new UrlLimit());
    }

    /** Adds the handlers that see every request that no receiver has taken. */
    private void addForAllButDevices(Router router) {
        router.route().handler(new SecurityHeaders());
        router.route().handler(new AddressCheck());
        router.route().handler(new PlainHttpGuard());
        router.route().handler(new SameOrigin(config.open(), config.edge().url()));
        router.route().handler(credentialChanges);
    }

    /** No request of a visitor goes on to the routes that follow. */
    private void addForVisitors(Router router, ShardRouter shardRouter) {
        router.route("/api/shared/*").handler(new FormatCheck());
        visitors.add(router, new ShareGuard(bus, connections.edge().limits(), shardRouter));
        sharedMap.add(router);
        router.route("/api/shared/*").handler(ctx -> ctx.fail(404));
    }

    /** Health checks and metrics are not forwarded, because they are about the lake at this address. */
    private static void forward(Router router, ShardRouter shardRouter) {
        for (String path : List.of("/api/media/*", "/api/export")) {
            router.route(path).handler(shardRouter::routeLink);
        }
        for (String path : List.of("/api/*", "/ws", McpRoute.PATH)) {
            router.route(path).handler(shardRouter::routeSignedIn);
        }
    }

    private void guard(Router router, SignInHandler signInHandler) {
        var brake = new RereadBrake(bus);
        for (String path : List.of(
                "/api/search",
                "/api/search/record",
                "/api/search/status",
                SearchRoutes.IMMICH,
                SearchRoutes.QUOTES,
                PaymentRoutes.PATH,
                AnswerRoutes.PATH,
                AnswerRoutes.SUGGESTIONS)) {
            router.get(path).handler(SignInHandler::admitKeys);
        }
        router.post("/api/search").handler(SignInHandler::admitKeys);
        router.post(SearchRoutes.IMMICH).handler(SignInHandler::admitKeys);
        router.post(SearchRoutes.QUOTES).handler(SignInHandler::admitKeys);
        PeopleRoutes.admitKeys(router);
        SpendingRoutes.admitKeys(router);
        SecondFactorRoutes.admitForSetUp(router);
        router.route(McpRoute.PATH).handler(SignInHandler::admitKeys);
        for (String path : List.of("/api/*", "/metrics", "/ws", McpRoute.PATH)) {
            router.route(path)
                    .handler(signInHandler)
                    .handler(connections::signedIn)
                    .handler(brake);
        }
    }

    private void addProtected(Router router) {
        var answers = new AnswerSender(bus, startId);
        QuestionRoutes.add(router, answers);
        ListeningRoute.add(router, bus, answers);
        GalleryRoutes.add(router, bus, answers);
        new PeopleRoutes(bus).add(router);
        new FaceRoutes(bus).add(router);
        MailRoutes.add(router, bus);
        ChatRoutes.add(router, bus);
        new DocumentRoutes(bus).add(router);
        new ImmichRoutes(bus, WebConfig.OWNER).add(router);
        new ConnectionRoutes(bus).add(router);
        new KeyRoutes(bus).add(router);
        new AuditRoute(bus).add(router);
        new MoveRoutes(bus, WebConfig.OWNER).add(router);
        new ShardRoutes(
                        bus,
                        WebConfig.OWNER,
                        config.open(),
                        () -> phoneAddress.get().forShards())
                .add(router);
        new SearchRoutes(bus).add(router);
        new ModelRoutes(bus, WebConfig.OWNER).add(router);
        new AnswerRoutes(bus).add(router);
        new BrowseRoutes(bus).add(router);
        new PaymentRoutes(bus).add(router);
        new SpendingRoutes(bus).add(router);
        new McpRoute(bus, mcp).add(router);
        new AskRoute(bus, ask).add(router);
        new LlmRoutes(bus, ask).add(router);
        new CorrectionRoutes(bus).add(router);
        new UploadRoutes(uploads).add(router);
        new ImportRoutes(bus, uploads, config.keepOriginals(), config.sample(), InstantSource.system()).add(router);
        new KindRoutes(bus).add(router);
        new RemovalRoutes(bus).add(router);
        new SelectionRoutes(bus).add(router);
        MappingRoute.add(router, bus);
        new FolderRoutes(bus).add(router);
        new GeofenceRoutes(bus).add(router);
        new FamilyRoutes(bus).add(router);
        new ZoneRoutes(bus).add(router);
        new SourceRoutes(bus).add(router);
        new ShareRoutes(bus, sharedViews, hasher, () -> phoneAddress.get()).add(router);
        new WebhookRoutes(bus, new WebhookClient(vertx, WebConfig.OWNER)).add(router);
        placeNames.add(router);
        new StreetMapRoutes(vertx, config.maps(), uploads, WebConfig.OWNER).add(router);
        tileServer.add(router);
        new CacheRoutes(bus, WebConfig.OWNER).add(router);
        new DiagnosticsRoutes(bus, WebConfig.OWNER).add(router);
        ClusterRoute.add(router, bus, WebConfig.OWNER);
        IndexRoutes.add(router, bus, WebConfig.OWNER);
        AlertRoutes.add(router, bus, WebConfig.OWNER);
        PipelineRoute.add(router, bus, WebConfig.OWNER);
        router.get("/api/openapi.yaml").handler(WebRoutes::document);
    }

    void announce(Supplier<PhoneAddress> address) {
        phoneAddress = address;
    }

    private static void document(RoutingContext ctx) {
        ctx.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/yaml")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-cache")
                .sendFile(DOCUMENT)
                .onFailure(ctx::fail);
    }
}
