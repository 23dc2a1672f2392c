package datapunk.lake.web.receive;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceKeys;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.web.auth.Authenticator;
import io.vertx.core.Future;
import java.util.Optional;

/** Finds the device in whose name a request is kept. For one event loop. */
public final class Senders {
    private static final Device.Profile OF_ACCOUNT =
            new Device.Profile("Push API", true, false, false, MessageSettings.of(App.API));

    private final Bus bus;
    private final DeviceKeys keys;
    private final Authenticator accounts;

    /** Asks on this bus. @param accounts knows the access tokens, which only the push API takes */
    public Senders(Bus bus, Authenticator accounts) {
        this.bus = bus;
        this.keys = new DeviceKeys(bus);
        this.accounts = accounts;
    }

    /** The device of a key; fails like {@link DeviceKeys#find}. */
    Future<Device> find(String key, ReceiverPath path) {
        if (path.app() != App.API || Envelope.isOfDevice(key)) {
            return keys.find(key);
        }
        return accounts.authenticate(key)
                .compose(
                        caller -> ofAccount(caller.owner()),
                        error -> Authenticator.isRefused(error) ? keys.find(key) : Future.failedFuture(error));
    }

    /** The device that stands for all programs that push with an access token. */
    Future<Device> ofAccount(Owner owner) {
        return bus.ask(DeviceApi.TAGGED, new DeviceApi.TaggedDevice(owner, Optional.empty(), "api", OF_ACCOUNT));
    }
}
