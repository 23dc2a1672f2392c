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
 * @param entry how it last reached the lake; empty if it cannot send by itself
 */
public record Device(Owner owner, String id, Optional<String> gateway, Profile profile, Optional<Entry> entry)
        implements BusMessage {
    /** A device whose entry is not known. */
    public Device(Owner owner, String id, Optional<String> gateway, Profile profile) {
        this(owner, id, gateway, profile, Optional.empty());
    }

    /**
     * Where and how a device reaches the lake.
     *
     * @param shard the shard whose address it uses; empty for the coordinator, and for a lake without shards
     */
    public record Entry(String shard, boolean mqtt) {}

    /** The same device, as one whose app is not told where others are. */
    public Device withoutFriends() {
        var alone = new Profile(profile.name(), profile.own(), profile.forwards(), false, profile.settings());
        return new Device(owner, id, gateway, alone, entry);
    }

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
