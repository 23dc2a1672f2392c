package datapunk.lake.bus.store.live;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.MessageSettings;
import java.util.Optional;

/**
 * A phone, tracker or program that sends to the lake.
 *
 * @param id small letters, digits and hyphens, made from its first name; unique in its account, and never changes
 * @param gateway id of the device through which it sends, if it has no key of its own
 */
public record Device(Owner owner, String id, Optional<String> gateway, Profile profile) implements BusMessage {
    /** The feed of everything that it sends. */
    public Feed feed() {
        return Feed.live(id);
    }

    /**
     * What the person says about a device.
     *
     * @param own whether it tells where the person is; if not, it is somebody else's and no part of their days
     * @param forwards whether it is a gateway, such as a Traccar server: each device that its messages name becomes one
     *     of the lake
     * @param friends whether its app is told where the other devices of the account are that allow the same
     */
    public record Profile(String name, boolean own, boolean forwards, boolean friends, MessageSettings settings) {}
}
