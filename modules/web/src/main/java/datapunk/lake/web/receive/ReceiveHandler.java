package datapunk.lake.web.receive;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.ingest.LiveApi.Receipt;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.Reply;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Answers the requests for each {@link ReceiverPath}, with success only after the commit. It stands before the guards
 * against other sites: no browser adds a key by itself. For one event loop.
 */
public final class ReceiveHandler implements Handler<RoutingContext> {
    /** Time in which a large body has to make some progress. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The version of Dawarich that its apps are told. */
    private static final String DAWARICH = "1.10.1";

    /** Dawarich's integration for Home Assistant sends nothing until it gets these. A key may not read real ones. */
    private static final Reply NO_STATISTICS = new Reply(200, "application/json", """
            {"totalDistanceKm":0,"totalPointsTracked":0,"totalReverseGeocodedPoints":0,\
            "totalCountriesVisited":0,"totalCitiesVisited":0,"yearlyStats":[]}""");

    /** Dawarich's community app signs in with this. It files unsent points under the ID, so that must not change. */
    private static final Reply ANONYMOUS_USER = new Reply(200, "application/json", """
            {"user":{"id":1,"email":"device@lake.invalid","theme":"light","admin":false}}""");

    private static final Reply VALID_TOKEN = new Reply(200, "application/json", """
            {"code":200,"message":"Token valid.","valid":true,"user_name":"lake"}""");
    private static final Reply INVALID_TOKEN = new Reply(200, "application/json", """
            {"code":200,"message":"Token invalid.","valid":false}""");

    /** multi-scrobbler sends no play until it has searched this list for it. A key may not read the real one. */
    private static final Reply NO_LISTENS = new Reply(200, "application/json", """
            {"payload":{"count":0,"listens":[],"user_id":"lake","latest_listen_ts":0,"oldest_listen_ts":0}}""");

    /** The responses that need a valid key and reveal nothing else. */
    private static final Map<ReceiverPath, Reply> CONSTANTS = Map.of(
            ReceiverPath.STATS, NO_STATISTICS, ReceiverPath.USER, ANONYMOUS_USER, ReceiverPath.LISTENS, NO_LISTENS);

    private static final int LONGEST_IDEMPOTENCY_KEY = 255;
    private static final Pattern ENCODINGS = Pattern.compile("(?i)(identity|(x-)?gzip|zstd|utf-8)?");
    private static final Fault KEY_MISSING = Fault.user(
            "key-missing",
            "Device key missing. Send it in the path (/in/KEY), as \"Authorization: Bearer KEY\", or as"
                    + " the password. Create a key on the Devices page.");

    private final Bus bus;
    private final Senders senders;
    private final BodyMemory memory;
    private final Consumer<HttpConnection> onKnown;
    private final Duration patience;

    /** Hands messages in on this bus. @param known receives the connection of each request with a valid key */
    public ReceiveHandler(
            Bus bus, Senders senders, BodyMemory memory, Consumer<HttpConnection> known, Duration patience) {
        this.bus = bus;
        this.senders = senders;
        this.memory = memory;
        this.onKnown = known;
        this.patience = patience;
    }

    @Override
    public void handle(RoutingContext ctx) {
        envelope(ctx.request())
                .ifPresentOrElse(
                        envelope -> senders.route(ctx, envelope, Optional.empty(), () -> receive(ctx, envelope)),
                        ctx::next);
    }

    /** Adds the push API behind the sign-in, where it gets the requests without a token that an open lake allows. */
    public void addProtected(Router router) {
        router.post(ReceiverPath.PUSH.template())
                .handler(ctx -> envelope(ctx.request())
                        .ifPresentOrElse(
                                envelope -> keep(
                                        ctx,
                                        envelope,
                                        senders.ofAccount(Caller.of(ctx).owner()),
                                        Optional.empty()),
                                ctx::next));
    }

    private static Optional<Envelope> envelope(HttpServerRequest request) {
        String query = Objects.toString(request.query(), "");
        return ReceiverPath.of(request.method(), Objects.toString(request.path(), ""), query)
                .map(match -> new Envelope(match, query, request.headers()));
    }

    private void receive(RoutingContext ctx, Envelope envelope) {
        ReceiverPath path = envelope.path();
        Reply constant = CONSTANTS.get(path);
        if (!path.methods().contains(ctx.request().method())) {
            ctx.fail(405);
        } else if (path.equals(ReceiverPath.HEALTH)) {
            checkKey(ctx, envelope, isValid -> {
                asDawarich(ctx.response(), isValid);
                send(ctx.response(), path, new Reply(200, "application/json", "{\"status\":\"ok\"}"));
            });
        } else if (path.equals(ReceiverPath.TOKEN)) {
            checkKey(ctx, envelope, isValid -> send(ctx.response(), path, isValid ? VALID_TOKEN : INVALID_TOKEN));
        } else if (constant != null) {
            identify(ctx, envelope).onComplete(_ -> send(ctx.response(), path, constant), ctx::fail);
        } else if (envelope.key().isPresent()) {
            keep(ctx, envelope, identify(ctx, envelope), Optional.empty());
        } else if (path.equals(ReceiverPath.PUSH)) {
            ctx.next();
        } else {
            new BodyReader(ctx, size -> size > BodyMemory.FREE ? Optional.of(KEY_MISSING) : Optional.empty(), patience)
                    .read()
                    .onComplete(
                            small -> {
                                envelope.searchIn(small);
                                senders.route(
                                        ctx,
                                        envelope,
                                        Optional.of(Buffer.buffer(small)),
                                        () -> keep(ctx, envelope, identify(ctx, envelope), Optional.of(small)));
                            },
                            ctx::fail);
        }
    }

    /** Passes on whether the key is valid, or fails the request if that cannot be determined. */
    private void checkKey(RoutingContext ctx, Envelope envelope, Consumer<Boolean> respond) {
        identify(ctx, envelope).onComplete(device -> {
            if (device.succeeded() || Authenticator.isRefused(device.cause())) {
                respond.accept(device.succeeded());
            } else {
                ctx.fail(device.cause());
            }
        });
    }

    private Future<Device> identify(RoutingContext ctx, Envelope envelope) {
        return envelope.key()
                .map(key -> senders.admit(ctx, key, envelope.path()))
                .orElseGet(() -> Future.failedFuture(KEY_MISSING.exception()))
                .onSuccess(_ -> onKnown.accept(ctx.request().connection()));
    }

    /** @param read the body, if it has been read in search of the key */
    private void keep(RoutingContext ctx, Envelope envelope, Future<Device> sender, Optional<byte[]> read) {
        // Not paused until the sender is known: Vert.x would hold a megabyte of each body that nobody counts.
        BodyMemory.Share share = memory.share(BodyMemory.UNKNOWN);
        var reader = new BodyReader(ctx, share::growTo, patience);
        Future<byte[]> body = read.map(Future::succeededFuture).orElseGet(reader::read);
        sender.compose(device -> commit(ctx, envelope, device, body, share.passTo(device)))
                .andThen(_ -> {
                    reader.abandon();
                    share.release();
                })
                .onComplete(
                        receipt -> answer(ctx.response(), envelope.path(), receipt), error -> ctx.fail(notKept(error)));
    }

    private Future<Receipt> commit(
            RoutingContext ctx, Envelope envelope, Device device, Future<byte[]> read, BodyMemory.Share share) {
        Optional<String> idempotencyKey = idempotencyKey(ctx.request());
        String encoding = ctx.request().getHeader(HttpHeaders.CONTENT_ENCODING);
        if (encoding != null && !ENCODINGS.matcher(encoding).matches()) {
            throw Fault.user("media-type-unknown", "Send the body uncompressed, or compressed with gzip or zstd.")
                    .exception();
        }
        return read.compose(body -> message(ctx.vertx(), envelope, body, share))
                .compose(message -> bus.ask(LiveApi.RECEIVE, new LiveApi.Receive(device, message, idempotencyKey)))
                .compose(receipt -> senders.recordEntry(ctx, device).map(receipt));
    }

    private static Optional<String> idempotencyKey(HttpServerRequest request) {
        Optional<String> key = Optional.ofNullable(request.getHeader("Idempotency-Key"));
        if (key.isPresent() && (key.get().isBlank() || key.get().length() > LONGEST_IDEMPOTENCY_KEY)) {
            throw Fault.user("request-malformed", "Idempotency-Key must be 1 to 255 characters, such as a UUID.")
                    .exception();
        }
        return key;
    }

    private static Future<Message> message(Vertx vertx, Envelope envelope, byte[] body, BodyMemory.Share share) {
        long received = System.currentTimeMillis();
        boolean packed = PackedBody.isPacked(body);
        boolean push = envelope.path().app() == App.API;
        if (!packed && !(push && body.length > Push.MOST_RECORDS)) {
            return Future.succeededFuture(envelope.message(body, received));
        }
        return vertx.executeBlocking(
                        () -> {
                            byte[] plain = packed ? PackedBody.unpack(body, share) : body;
                            if (push) {
                                Push.requireFewEnough(plain);
                            }
                            return envelope.message(plain, received);
                        },
                        false)
                .map(Objects::requireNonNull);
    }

    /** Whatever is not the sender's fault becomes 503, the one answer after which every app tries again. */
    private static Throwable notKept(Throwable error) {
        if (error instanceof FaultException known) {
            int status = Problem.of(known.fault()).status();
            if (status != 503 && (status >= 500 || known.fault().category() != Fault.Category.USER)) {
                return Fault.outside(
                                "not-kept",
                                "Nothing was stored. Send the message again. "
                                        + known.fault().detail())
                        .exception();
            }
        }
        return error;
    }

    private static void answer(HttpServerResponse response, ReceiverPath path, Receipt receipt) {
        if (path.template().startsWith("/api/v1/")) {
            asDawarich(response, true);
        }
        if (!receipt.rejects().isEmpty()) {
            response.putHeader(
                    "Lake-Rejected",
                    receipt.rejects().size() + "; first="
                            + receipt.rejects().getFirst().reason());
        }
        send(response, path, path.app() == App.API ? Push.verdicts(receipt) : receipt.reply());
    }

    private static void asDawarich(HttpServerResponse response, boolean known) {
        response.putHeader("X-Dawarich-Version", DAWARICH)
                .putHeader("X-Dawarich-Response", known ? "Hey, I'm alive and authenticated!" : "Hey, I'm alive!");
    }

    private static void send(HttpServerResponse response, ReceiverPath path, Reply reply) {
        if (!reply.body().isEmpty() && reply.body().length() < BodyMemory.FREE) {
            // Keeps Vert.x from starting a compressor for a few bytes.
            response.putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY);
        }
        response.setStatusCode(path.status() == 0 ? reply.status() : path.status())
                .putHeader(HttpHeaders.CONTENT_TYPE, reply.mediaType())
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .end(reply.body());
    }
}
