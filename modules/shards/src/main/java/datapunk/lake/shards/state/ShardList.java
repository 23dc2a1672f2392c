package datapunk.lake.shards.state;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * One lake's copy of the list of shards.
 *
 * @param id identifies the coordinator; empty until a lake adds a shard or joins
 * @param version grows with every change of the list
 * @param self the name of the lake that has this copy
 * @param shards the coordinator first; empty on a standalone lake
 */
public record ShardList(String id, long version, String self, List<Shard> shards) {
    /** The list of a lake that has never had shards. */
    public static final ShardList EMPTY = new ShardList("", 0, "", List.of());

    public ShardList {
        shards = List.copyOf(shards);
    }

    /** Reads what {@link #toJson} wrote, and checks the names and addresses. */
    public static ShardList parse(JsonObject json) {
        if (!(json.getValue("id") instanceof String id
                && json.getValue("version") instanceof Number version
                && json.getValue("self") instanceof String self
                && json.getValue("shards") instanceof JsonArray shards)) {
            throw malformed();
        }
        var list = new ShardList(
                id,
                version.longValue(),
                self,
                shards.stream().map(ShardList::parseShard).toList());
        if (list.isSharded() && list.find(self).isEmpty()) {
            throw malformed();
        }
        return list;
    }

    private static Shard parseShard(Object value) {
        if (value instanceof JsonObject json
                && json.getValue("name") instanceof String name
                && json.getValue("url") instanceof String url
                && json.getValue("key") instanceof String key
                && (key.isEmpty() || ShardKeys.isKey(key))) {
            return Shard.parse(name, url, key);
        }
        throw malformed();
    }

    private static FaultException malformed() {
        return Fault.user("body-malformed", "This is not a list of shards.").exception();
    }

    /** The list with its keys. */
    public JsonObject toJson() {
        return JsonObject.of("id", id, "version", version, "self", self)
                .put("shards", new JsonArray(shards.stream().map(Shard::toJson).toList()));
    }

    /** Whether the lake is one of several shards. */
    public boolean isSharded() {
        return !shards.isEmpty();
    }

    /** Whether the lake coordinates other shards. */
    public boolean isCoordinator() {
        return isSharded() && isSelf(shards.getFirst());
    }

    /** Whether a shard is the lake itself. */
    public boolean isSelf(Shard shard) {
        return shard.name().equals(self);
    }

    /** All shards but the lake itself. */
    public List<Shard> others() {
        return shards.stream().filter(shard -> !isSelf(shard)).toList();
    }

    /** The names of all shards. */
    public List<String> names() {
        return shards.stream().map(Shard::name).toList();
    }

    /** The shard with this name. */
    public Optional<Shard> find(String name) {
        return shards.stream().filter(shard -> shard.name().equals(name)).findFirst();
    }

    /** The same; fault {@code shard-unknown}. */
    public Shard require(String name) {
        return find(name)
                .orElseThrow(() -> Fault.missing(
                                "shard-unknown",
                                "There is no such shard. The shards are: " + String.join(", ", names()) + ".")
                        .exception());
    }

    /** The coordinator's list as another shard gets it, with only the keys that this shard needs. */
    public ShardList copyFor(Shard recipient) {
        List<Shard> copies = shards.stream()
                .map(shard -> new Shard(shard.name(), shard.url(), findKeyBetween(recipient, shard)))
                .toList();
        return new ShardList(id, version, recipient.name(), copies);
    }

    private String findKeyBetween(Shard recipient, Shard other) {
        if (other.equals(recipient)) {
            return "";
        }
        return isSelf(other) ? recipient.key() : ShardKeys.derive(recipient.key(), other.key());
    }
}
