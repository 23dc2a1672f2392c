package datapunk.lake.web.shards;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.auth.Token;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks the key of a request from another shard. The key signs nobody in: a forwarded request brings its own token. */
public final class ShardGate implements Handler<RoutingContext> {
    /** The address of the client for whom a shard forwards a request. It counts only together with a key. */
    public static final String CLIENT_HEADER = "Lake-Shard-Client";

    private static final String SENDER = ShardGate.class.getName();
    private static final String SENDER_NAME = SENDER + ".name";
    private static final Fault UNKNOWN =
            Fault.user("shard-key-unknown", "Only another shard of this lake can send this request.");
    private static final Fault COORDINATOR_ONLY =
            Fault.user("shard-key-forbidden", "Only this shard's coordinator can send this request.");

    /** Who has sent a request, in the order of their rights. */
    enum Sender {
        /** Any other shard. */
        SHARD,
        /** Whoever has the key of a lake that has not joined yet. */
        FUTURE_COORDINATOR,
        COORDINATOR
    }

    private final KnownShards shards;
    private final Consumer<HttpConnection> onKnown;

    /**
     * A gate for these shards.
     *
     * @param onKnown receives the connection of each request with a valid key
     */
    public ShardGate(KnownShards shards, Consumer<HttpConnection> onKnown) {
        this.shards = shards;
        this.onKnown = onKnown;
    }

    /** Whether another shard has sent a request. */
    public static boolean isFromShard(RoutingContext ctx) {
        return ctx.get(SENDER) != null;
    }

    /** The name of the shard that has sent a request, if one has. */
    public static Optional<String> senderName(RoutingContext ctx) {
        return Optional.ofNullable(ctx.get(SENDER_NAME));
    }

    /** A handler that refuses everyone with fewer rights than this sender. */
    static Handler<RoutingContext> require(Sender least) {
        return ctx -> {
            Sender sender = ctx.get(SENDER);
            if (sender == null || sender.compareTo(least) < 0) {
                throw (sender == null ? UNKNOWN : COORDINATOR_ONLY).exception();
            }
            ctx.next();
        };
    }

    @Override
    public void handle(RoutingContext ctx) {
        String key = ctx.request().getHeader(Peers.KEY_HEADER);
        if (key == null) {
            ctx.next();
            return;
        }
        Token shown = Token.of(key);
        Optional<Sender> known = identify(shards.current(), shown);
        if (known.isPresent()) {
            admit(ctx, known.get(), shown);
            return;
        }
        ctx.request().pause();
        shards.refresh()
                .map(peers -> identify(peers, shown).orElseThrow(UNKNOWN::exception))
                .onComplete(
                        sender -> {
                            ctx.request().resume();
                            admit(ctx, sender, shown);
                        },
                        ctx::fail);
    }

    private static Optional<Sender> identify(Peers peers, Token shown) {
        if (peers.joinKey().map(Token::of).filter(shown::same).isPresent()) {
            return Optional.of(peers.isSharded() ? Sender.COORDINATOR : Sender.FUTURE_COORDINATOR);
        }
        return peers.others().stream()
                .filter(peer -> shown.same(Token.of(peer.key())))
                .findAny()
                .map(_ -> Sender.SHARD);
    }

    private void admit(RoutingContext ctx, Sender sender, Token shown) {
        ctx.response().putHeader(Peers.ACCEPTED_HEADER, "accepted");
        String address = ctx.request().getHeader(CLIENT_HEADER);
        if (address != null && sender != Sender.FUTURE_COORDINATOR) {
            Client.replaceAddress(ctx, address);
        }
        shards.current().others().stream()
                .filter(peer -> shown.same(Token.of(peer.key())))
                .forEach(peer -> ctx.put(SENDER_NAME, peer.name()));
        onKnown.accept(ctx.request().connection());
        ctx.put(SENDER, sender).next();
    }
}
