package datapunk.lake.web;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.connections.SecondFactorApi;
import datapunk.lake.bus.ingest.FolderApi;
import datapunk.lake.bus.ingest.FolderApi.WatchedFolder;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportStarted;
import datapunk.lake.bus.ingest.IngestApi.ImportUndone;
import datapunk.lake.bus.ingest.IngestApi.StartImport;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Health;
import datapunk.lake.bus.monitor.MonitorApi.MetricsText;
import datapunk.lake.bus.monitor.MonitorApi.PartHealth;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.SessionApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.bus.store.StoreApi.Imports;
import datapunk.lake.bus.store.StoreApi.Reject;
import datapunk.lake.bus.store.StoreApi.Rejects;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The web module on a real bus and a real port; the test answers the calls to other modules. */
public final class WebRig implements AutoCloseable {
    /** Longest wait of a test; reaching it means that something hangs. */
    public static final int GUARD_SECONDS = TimeLimits.scale(120);

    public static final String LOCAL_KEY = "local-key-of-this-start-0123456789abcdef";
    public static final String TOKEN = "token-of-anna";
    public static final Owner ANNA = new Owner(7);
    public static final UUID IMPORT = UUID.fromString("0197c0de-0000-7000-8000-000000000001");
    /** SHA-256 of {@link #TOKEN}. */
    private static final String TOKEN_HASH = new Sha256().add(TOKEN).hex();

    public static final long GENERATION = 1_764_000_000_017L;
    public final Vertx vertx = Vertx.vertx();
    public final Bus bus = Bus.of(vertx);
    public final List<Question> asked = new CopyOnWriteArrayList<>();
    public final List<Long> seen = new CopyOnWriteArrayList<>();
    public final List<StartImport> started = new CopyOnWriteArrayList<>();
    public final List<IngestApi.RemoveKinds> removed = new CopyOnWriteArrayList<>();
    public final List<WatchedFolder> watched = new CopyOnWriteArrayList<>();
    public final List<String> pauses = new CopyOnWriteArrayList<>();
    public final List<StoreApi.ReadRejects> rejectsRead = new CopyOnWriteArrayList<>();
    /** Sessions by the hash of their secret. */
    public final Map<String, SessionApi.Session> sessions = new ConcurrentHashMap<>();

    /** Devices by the hash of their key. */
    public final Map<String, Device> devices = new ConcurrentHashMap<>();

    private final Set<String> codes = ConcurrentHashMap.newKeySet();
    public final AtomicInteger accountsSearched = new AtomicInteger();
    public volatile Function<Question, Future<Answer>> lake = q -> Future.succeededFuture(json("{\"fine\":true}", 3));
    public volatile Optional<Instant> staleSince = Optional.empty();
    public volatile Optional<Fault> ingestFault = Optional.empty();
    public volatile Future<?> accountsReachable = Future.succeededFuture();
    public volatile Status health = Status.UP;
    private final HttpClient client = vertx.createHttpClient();
    private final WebModule web;

    public WebRig(Path folder, boolean open, long uploadLimit) {
        this(folder, open, uploadLimit, EdgeConfig.DIRECT);
    }

    public WebRig(Path folder, boolean open, long uploadLimit, EdgeConfig edge) {
        this(folder, open, uploadLimit, edge, WebRig::answerCalls);
    }

    /** Starts a server whose calls the test answers itself. */
    WebRig(Path folder, boolean open, long uploadLimit, EdgeConfig edge, Consumer<WebRig> answers) {
        var config = new WebConfig(
                "127.0.0.1",
                0,
                open,
                edge,
                LOCAL_KEY,
                folder.resolve("uploads"),
                folder.resolve("maps"),
                uploadLimit,
                0,
                true,
                Optional.of(() -> folder.resolve("sample.zip")),
                "0.1.0",
                Optional.empty());
        answers.accept(this);
        web = new WebModule(vertx, bus, config);
        await(web.start());
    }

    private void answerCalls() {
        bus.answer(CacheApi.ANSWER, question -> {
            asked.add(question.question());
            seen.add(question.minGeneration());
            return lake.apply(question.question())
                    .map(answer -> new ServedAnswer(answer, answer.generation() + 4, staleSince));
        });
        bus.answer(StoreApi.GENERATION, q -> Future.succeededFuture(new StoreApi.Generation(GENERATION)));
        answerSessions();
        bus.answer(
                DeviceApi.FIND,
                find -> devices.containsKey(find.hash())
                        ? Future.succeededFuture(devices.get(find.hash()))
                        : Future.failedFuture(Fault.user(DeviceApi.KEY_UNKNOWN, "No device has this key.")
                                .exception()));
        bus.answer(StoreApi.FIND_ACCOUNT, find -> {
            accountsSearched.incrementAndGet();
            return find.tokenHash().equals(TOKEN_HASH) || sessions.containsKey(find.tokenHash())
                    ? vertx.timer(5, TimeUnit.MILLISECONDS)
                            .compose(_ -> accountsReachable)
                            .map(new Account(ANNA, "anna"))
                    : Future.failedFuture(Fault.user("token-unknown", "No account has this token.")
                            .exception());
        });
        bus.answer(StoreApi.LIST_IMPORTS, q -> Future.succeededFuture(new Imports(List.of(ledger()))));
        bus.answer(
                StoreApi.READ_IMPORT,
                q -> q.id().equals(IMPORT)
                        ? Future.succeededFuture(ledger())
                        : Future.failedFuture(Fault.missing("import-unknown", "There is no such import.")
                                .exception()));
        bus.answer(StoreApi.READ_REJECTS, q -> {
            rejectsRead.add(q);
            return Future.succeededFuture(
                    new Rejects(List.of(new Reject("a.json", "latitude-out-of-range", "latitudeE7", 12, "{")), 1));
        });
        bus.answer(IngestApi.START, start -> {
            started.add(start);
            return orFault(new ImportStarted(IMPORT));
        });
        bus.answer(OriginalsApi.HOLD, _ -> Future.succeededFuture(Done.DONE));
        bus.answer(OriginalsApi.END_HOLD, _ -> Future.succeededFuture(Done.DONE));
        bus.answer(IngestApi.CANCEL, q -> orFault(Done.DONE));
        bus.answer(FolderApi.WATCH, q -> {
            watched.add(new WatchedFolder(
                    q.path(),
                    q.without(),
                    q.keep().orElse(true),
                    List.of(new FolderApi.NewFile("a.zip", FolderApi.State.IN_CLOUD, 1_000))));
            return orFault(Done.DONE);
        });
        bus.answer(FolderApi.LEAVE, q -> {
            watched.removeIf(folder -> folder.path().equals(q.path()));
            return orFault(Done.DONE);
        });
        bus.answer(FolderApi.LIST, q -> orFault(new FolderApi.WatchedFolders(watched)));
        bus.answer(IngestApi.REMOVE_KINDS, q -> {
            removed.add(q);
            return orFault(new IngestApi.KindsRemoved(7, List.of(IMPORT)));
        });
        bus.answer(IngestApi.PAUSE, q -> {
            pauses.add("pause");
            return orFault(Done.DONE);
        });
        bus.answer(IngestApi.RESUME, q -> {
            pauses.add("resume");
            return orFault(Done.DONE);
        });
        bus.answer(IngestApi.UNDO, q -> orFault(new ImportUndone(q.id(), 42)));
        bus.answer(
                MonitorApi.HEALTH,
                q -> Future.succeededFuture(
                        new Health(health, List.of(new PartHealth("postgres", health, "as it is")))));
        bus.answer(MonitorApi.METRICS, q -> Future.succeededFuture(new MetricsText("lake_up 1\n")));
    }

    private void answerSessions() {
        bus.answer(
                SecondFactorApi.FIND_INVITED,
                _ -> Future.succeededFuture(new SecondFactorApi.Invited(Optional.empty())));
        bus.answer(SessionApi.OPEN, open -> {
            if (!open.keyHash().equals(TOKEN_HASH) && !codes.remove(open.keyHash())) {
                return Future.failedFuture(
                        Fault.user("token-unknown", "Nothing has this key.").exception());
            }
            var now = Instant.ofEpochSecond(1_700_000_000);
            sessions.put(open.secretHash(), new SessionApi.Session(UUID.randomUUID(), open.browser(), now, now, false));
            return Future.succeededFuture(new SessionApi.SessionOpened(false, Optional.empty(), SignInMethod.TOKEN));
        });
        bus.answer(SessionApi.CREATE_CODE, create -> {
            codes.add(create.codeHash());
            return Future.succeededFuture(Done.DONE);
        });
        bus.answer(
                SessionApi.LIST,
                list -> Future.succeededFuture(new SessionApi.Sessions(sessions.entrySet().stream()
                        .map(known -> new SessionApi.Session(
                                known.getValue().id(),
                                known.getValue().browser(),
                                known.getValue().created(),
                                known.getValue().used(),
                                known.getKey().equals(list.secretHash())))
                        .toList())));
        bus.answer(SessionApi.END, end -> {
            sessions.entrySet()
                    .removeIf(known -> end.id()
                                    .map(known.getValue().id()::equals)
                                    .orElse(true)
                            && end.secretHash().map(known.getKey()::equals).orElse(true));
            return Future.succeededFuture(Done.DONE);
        });
    }

    private <A> Future<A> orFault(A answer) {
        return ingestFault
                .map(fault -> Future.<A>failedFuture(fault.exception()))
                .orElseGet(() -> Future.succeededFuture(answer));
    }

    /** A ledger with one file. */
    public static Ledger ledger() {
        var line = new Ledger.FileLine(
                "Takeout/Records.json",
                "google-records",
                Ledger.Status.DONE,
                new Ledger.Counts(10, 6, 2, 1, 1),
                Map.of("latitude-out-of-range", 1L),
                Map.of("locations", 10L),
                Map.of("fix", 9L),
                false,
                Optional.empty(),
                1234,
                Optional.empty(),
                Map.of());
        return new Ledger(
                IMPORT,
                Ledger.Status.DONE,
                false,
                1_000,
                Optional.of(3_500L),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Map.of(),
                Map.of(),
                List.of(),
                List.of(line),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /** An answer in JSON. */
    public static Answer json(String text, long generation) {
        return new Answer(Body.wrap(text.getBytes(StandardCharsets.UTF_8)), "application/json", false, generation);
    }

    /** A response. */
    public record Reply(int status, MultiMap headers, Buffer body) {
        public JsonObject json() {
            return body.toJsonObject();
        }
    }

    public int port() {
        return web.port();
    }

    /** Sends a request with Anna's token. */
    public Reply get(String path) {
        return send(HttpMethod.GET, path, Map.of("Authorization", "Bearer " + TOKEN), Buffer.buffer());
    }

    /** Sends a request with these headers only. */
    public Reply send(HttpMethod method, String path, Map<String, String> headers, Buffer body) {
        var options = new RequestOptions()
                .setHost("127.0.0.1")
                .setPort(port())
                .setMethod(method)
                .setURI(path);
        headers.forEach(options::putHeader);
        return onContext(() -> client.request(options)
                .compose(request -> request.send(body))
                .compose(response ->
                        response.body().map(bytes -> new Reply(response.statusCode(), response.headers(), bytes))));
    }

    /** Runs this on an event loop, so that no part of a response can arrive before its handler is set. */
    public <T> T onContext(Supplier<Future<T>> composed) {
        Promise<T> result = Promise.promise();
        vertx.runOnContext(go -> composed.get().onComplete(result));
        return await(result.future());
    }

    /** Sends a request with the local key. */
    public Reply local(HttpMethod method, String path, Buffer body) {
        return send(method, path, Map.of("Authorization", "Bearer " + LOCAL_KEY), body);
    }

    /** Opens a session with an access token or code. @return its secret */
    public String signIn(String token) {
        Reply reply = send(
                HttpMethod.POST,
                "/api/session",
                Map.of(),
                new JsonObject().put("token", token).toBuffer());
        return reply.json().getString("secret");
    }

    /** Waits until something is true, on which no event tells. */
    public static void awaitTrue(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(GUARD_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not in time");
            }
            Thread.onSpinWait();
        }
    }

    public static <T> T await(Future<T> future) {
        try {
            return future.await(GUARD_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("no answer in time", e);
        }
    }

    @Override
    public void close() {
        await(web.stop());
        await(client.close());
        await(vertx.close());
    }
}
