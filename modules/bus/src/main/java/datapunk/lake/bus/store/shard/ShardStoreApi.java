package datapunk.lake.bus.store.shard;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Calls of {@code store} for the list of shards and the directory of accounts. */
public final class ShardStoreApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** Reads this lake's state. */
    public static final Call<ReadState, StoredState> READ = new Call<>("store.shards.read", SHORT);

    /** Replaces the state; fault {@link #CONFLICT}. */
    public static final Call<WriteState, Done> WRITE = new Call<>("store.shards.write", SHORT);

    /** Adds a pending entry and stores its number as {@code lastAccount} in the state; fault {@link #CONFLICT}. */
    public static final Call<Reserve, Done> RESERVE = new Call<>("store.directory.reserve", SHORT);

    /** Reads entries of the directory. */
    public static final Call<ReadEntries, Entries> ENTRIES = new Call<>("store.directory.read", SHORT);

    /** Changes the entries of one shard. */
    public static final Call<UpdateEntries, Done> UPDATE = new Call<>("store.directory.update", SHORT);

    /** Points the entry of a member at the shard that turned out to have it. */
    public static final Call<Relocate, Done> RELOCATE = new Call<>("store.directory.relocate", SHORT);

    /** Creates a member with a number from the coordinator. It can be repeated; fault {@code name-taken}. */
    public static final Call<CreateMember, Done> CREATE_MEMBER = new Call<>("store.member.create", SHORT);

    /** Reads what other shards may know about this lake. */
    public static final Call<ReadFacts, Facts> FACTS = new Call<>("store.shards.describe", SHORT);

    /** Whether this lake has a credential, valid or not, or a member. */
    public static final Call<Lookup, Known> KNOWS = new Call<>("store.credential.check", Duration.ofSeconds(3));

    /** The file in a coordinator's data folder that has a copy of its state, for restores of older backups. */
    public static final String STATE_FILE = "shards.json";

    /** The state was changed since it was read. */
    public static final Fault CONFLICT = new Fault(
            Fault.Category.CAPACITY, "shards-changed", "The shards were changed at the same time. Try again.");

    private ShardStoreApi() {}

    /** Asks for the state, unless it has this revision. */
    public record ReadState(long knownRevision) implements BusMessage {}

    /** The state as JSON; empty if the caller has it. */
    public record StoredState(long revision, Optional<String> document) implements BusMessage {}

    /**
     * Asks to replace the state with this revision.
     *
     * @param sharded whether the lake must no longer number its own accounts
     * @param joining whether to refuse the change if the lake has members
     */
    public record WriteState(long revision, String document, boolean sharded, boolean joining) implements BusMessage {}

    /**
     * A member in the directory.
     *
     * @param home as JSON
     * @param pending whether the shard has yet to confirm the account
     */
    public record DirectoryEntry(
            int account, String name, String shard, Optional<String> home, boolean pending, Instant created) {}

    /** Asks for a pending entry, if the state still has this revision. */
    public record Reserve(long revision, DirectoryEntry entry) implements BusMessage {}

    /** Asks for the entries with this number and name, in any case; all if both are empty. */
    public record ReadEntries(Optional<Integer> account, Optional<String> name) implements BusMessage {}

    /** Entries in the order of their numbers. */
    public record Entries(List<DirectoryEntry> entries) implements BusMessage {
        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /**
     * Asks to change the entries of a shard.
     *
     * @param found names by number, to be added unless the number has an entry
     */
    public record UpdateEntries(
            String shard, Map<Integer, String> found, List<Integer> confirmed, List<Integer> removed)
            implements BusMessage {
        public UpdateEntries {
            found = Map.copyOf(found);
            confirmed = List.copyOf(confirmed);
            removed = List.copyOf(removed);
        }
    }

    /** Asks to change the shard of an entry, if it is still {@code from}. */
    public record Relocate(int account, String from, String to) implements BusMessage {}

    /** Asks for a member with this number. */
    public record CreateMember(Owner owner, String name) implements BusMessage {}

    /** Asks for the facts. */
    public record ReadFacts() implements BusMessage {}

    /**
     * What other shards may know about this lake.
     *
     * @param lastAccount the highest number that an account has ever had here
     * @param bytes the size of the database
     */
    public record Facts(int schema, int members, int lastAccount, long bytes) implements BusMessage {}

    /**
     * Something that exactly one shard should have.
     *
     * @param hash SHA-256 of a token, session secret, code or key, hex; empty when asking for a member
     * @param member an account number, or 0
     */
    public record Lookup(String hash, int member) implements BusMessage {}

    /**
     * The answer to a lookup.
     *
     * @param moving whether this lake has a copy that is just becoming, or has just ceased to be, the account's home
     */
    public record Known(boolean known, boolean moving) implements BusMessage {}
}
