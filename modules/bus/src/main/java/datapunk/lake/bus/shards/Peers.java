package datapunk.lake.bus.shards;

import datapunk.lake.bus.BusMessage;
import java.util.List;
import java.util.Optional;

/**
 * The shards as this process knows them.
 *
 * @param sequence grows with every change in this process
 * @param self the name of this shard; empty on a standalone lake
 * @param others all other shards, the coordinator first
 * @param joinKey the key with which a coordinator can make this lake its shard, and manage it afterwards
 */
public record Peers(long sequence, Optional<String> self, List<Peer> others, Optional<String> joinKey)
        implements BusMessage {
    /** A lake without shards. */
    public static final Peers NONE = new Peers(0, Optional.empty(), List.of(), Optional.empty());

    /** The request header with the key of the sending shard. */
    public static final String KEY_HEADER = "Lake-Shard-Key";

    /** The response header that shows that a shard has accepted the key. A proxy's error page does not have it. */
    public static final String ACCEPTED_HEADER = "Lake-Shard";

    /** The header of a forwarded response with the address of the shard that has answered. */
    public static final String HOME_HEADER = "Lake-Home";

    /** The start of the routes that only shards may call. */
    public static final String PATH = "/api/shards/peer";

    /**
     * Another shard.
     *
     * @param url without a slash at its end
     * @param key known only to this shard, that one and the coordinator
     * @param unreachable whether its last two checks failed
     */
    public record Peer(String name, String url, String key, boolean unreachable) {
        @Override
        public String toString() {
            return name;
        }
    }

    public Peers {
        others = List.copyOf(others);
    }

    /** Whether this lake is one of several shards. */
    public boolean isSharded() {
        return self.isPresent();
    }

    /** Whether this lake coordinates other shards. */
    public boolean isCoordinator() {
        return isSharded() && joinKey.isEmpty();
    }

    /**
     * A name for this lake that survives getting and losing shards: empty for the coordinator and for a standalone lake,
     * which can only keep its members by becoming the coordinator.
     */
    public String toStableName() {
        return isCoordinator() ? "" : self.orElse("");
    }

    /** The same for another shard. */
    public String toStableName(Peer peer) {
        return !isCoordinator() && others.indexOf(peer) == 0 ? "" : peer.name();
    }

    /** The other shard with this name. */
    public Optional<Peer> find(String name) {
        return others.stream().filter(peer -> peer.name().equals(name)).findFirst();
    }

    @Override
    public String toString() {
        return "Peers" + others;
    }
}
