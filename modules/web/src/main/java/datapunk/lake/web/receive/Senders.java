package datapunk.lake.web.receive;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceEntries;
import datapunk.lake.bus.store.live.DeviceKeys;
import datapunk.lake.edge.RateLimits;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.auth.PlainHttpGuard;
import datapunk.lake.web.forward.ShardRouter;
import datapunk.lake.web.problem.LimitHeaders;
import datapunk.lake.web.shards.KnownShards;
import datapunk.lake.web.shards.ShardGate;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the device in whose name a request is kept. For one event loop. */
public final class Senders {
    private static final Device.Profile OF_ACCOUNT =
            new Device.Profile("Push API", true, false, false, MessageSettings.of(App.API));

    private final Bus bus;
    private final DeviceKeys keys;
    private final Authenticator accounts;
    private final RateLimits limits;
    private final ShardRouter shards;
    private final KnownShards knownShards;
    private final DeviceEntries entries;

    /** Asks on this bus. @param accounts knows the access tokens, which only the push API takes */
    public Senders(Bus bus, Authenticator accounts, RateLimits limits, ShardRouter shards, KnownShards knownShards) {
        this.bus = bus;
        this.keys = new DeviceKeys(bus);
        this.accounts = accounts;
        this.limits = limits;
        this.shards = shards;
        this.knownShards = knownShards;
        this.entries = new DeviceEntries(bus);
    }

    /** Forwards a request whose key another shard has, and otherwise runs {@code here}. */
    void route(RoutingContext ctx, Envelope envelope, Optional<Buffer> read, Runnable here) {
        envelope.key().ifPresentOrElse(key -> shards.route(ctx, key, read, here), here);
    }

    /** The device of a key, if the limits let its request in; fails like {@link DeviceKeys#find} too. */
    Future<Device> admit(RoutingContext ctx, String key, ReceiverPath path) {
        String address = Client.of(ctx).address();
        String account = ctx.request().getHeader(Authenticator.ACCOUNT_HEADER);
        Supplier<Future<Device>> lookUp = PlainHttpGuard.isUnencrypted(ctx)
                ? () -> findWriteOnly(key, path)
                : () -> account == null ? find(key, path) : findFor(key, path, account);
        return limits.identify(address, key, lookUp).map(device -> {
            limits.take(address, device).ifPresent(allowance -> LimitHeaders.require(ctx.response(), allowance));
            return device;
        });
    }

    /** Records at which shard a device's request has arrived. Never fails. */
    Future<?> recordEntry(RoutingContext ctx, Device device) {
        Peers peers = knownShards.current();
        String shard = ShardGate.senderName(ctx)
                .flatMap(peers::find)
                .map(peers::toStableName)
                .orElseGet(peers::toStableName);
        return entries.record(device, new Device.Entry(shard, false));
    }

    /** Others can read such a request, so it takes no access token, and its reply tells of friends only if encrypted. */
    private Future<Device> findWriteOnly(String key, ReceiverPath path) {
        boolean mayBeToken = path.app() == App.API && !Envelope.isOfDevice(key);
        return keys.find(key)
                .map(device -> device.profile().settings().secret().isEmpty() ? device.withoutFriends() : device)
                .recover(error -> mayBeToken && Authenticator.isUnknown(error)
                        ? accounts.authenticate(key)
                                .transform(token -> Future.failedFuture(
                                        token.succeeded() ? PlainHttpGuard.HTTPS_NEEDED.exception() : error))
                        : Future.failedFuture(error));
    }

    /** Only the push API takes the local key. */
    private Future<Device> findFor(String key, ReceiverPath path, String account) {
        return accounts.authenticateFor(path.app() == App.API ? key : "", account)
                .compose(caller -> ofAccount(caller.owner()));
    }

    private Future<Device> find(String key, ReceiverPath path) {
        if (path.app() != App.API || Envelope.isOfDevice(key)) {
            return keys.find(key);
        }
        return accounts.authenticate(key)
                .compose(
                        caller -> ofAccount(caller.owner()),
                        error -> Authenticator.isUnknown(error) ? keys.find(key) : Future.failedFuture(error));
    }

    /** The device that stands for all programs that push with an access token. */
    Future<Device> ofAccount(Owner owner) {
        return bus.ask(
                DeviceApi.TAGGED,
                new DeviceApi.TaggedDevice(owner, Optional.empty(), DeviceApi.ACCESS_TOKEN_TAG, OF_ACCOUNT));
    }
}
