package datapunk.lake.bus.shards;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Topic;
import datapunk.lake.bus.store.account.PasswordApi;
import datapunk.lake.bus.store.shard.MoveStoreApi.AbortMoves;
import datapunk.lake.bus.store.shard.ShardStoreApi.Lookup;
import datapunk.lake.model.Owner;
import datapunk.lake.model.account.Home;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;

/** The calls and topics of {@code shards}. Documents are those of the routes under {@code /api/shards}. */
public final class ShardsApi {
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofSeconds(90);
    private static final Duration PLANNING = Duration.ofMinutes(30);
    private static final Duration COPYING = Duration.ofDays(7);

    /** Reads the shards. */
    public static final Call<ReadPeers, Peers> PEERS = new Call<>("shards.peers.read", SHORT);

    /** The shards, or their availability, have changed. */
    public static final Topic<Peers> CHANGED = new Topic<>("shards.peers.changed");

    /** Asks the other shards who has a credential. Fails with {@link #UNREACHABLE} unless all say no or one says yes. */
    public static final Call<Lookup, Location> LOCATE = new Call<>("shards.credential.locate", SHORT);

    /** Answers another shard's {@link #LOCATE}. */
    public static final Call<Lookup, Document> ANSWER_LOOKUP = new Call<>("shards.lookup.answer", SHORT);

    /** Asks all other shards for the settings with which a member's password is hashed. */
    public static final Call<PasswordApi.FindPassword, PasswordSettings> FIND_PASSWORD =
            new Call<>("shards.password.find", SHORT);
    /** Counts a forwarded request. */
    public static final Call<Forwarded, Done> COUNT_FORWARD = new Call<>("shards.forward.count", SHORT);

    /** Describes this lake to another shard. */
    public static final Call<Done, Document> DESCRIBE = new Call<>("shards.self.describe", SHORT);

    /** Checks all shards now, and lists them with the strategy. */
    public static final Call<Done, Document> STATUS = new Call<>("shards.status.read", SHORT);

    /** Creates the key with which this lake can be added to a coordinator. */
    public static final Call<Done, Document> CREATE_KEY = new Call<>("shards.key.create", SHORT);

    /** Adds a shard, or changes its address. It can be repeated. */
    public static final Call<AddShard, Done> ADD = new Call<>("shards.shard.add", LONG);

    /** Removes a shard that has no members. */
    public static final Call<RemoveShard, Done> REMOVE = new Call<>("shards.shard.remove", LONG);

    /** Sets the strategy for new accounts. */
    public static final Call<Document, Done> SET_STRATEGY = new Call<>("shards.strategy.set", LONG);

    /** Stores the list of shards that the coordinator has sent. The first one makes this lake a shard. */
    public static final Call<Document, Done> ACCEPT_LIST = new Call<>("shards.list.accept", SHORT);

    /** Makes this shard a standalone lake again. */
    public static final Call<Done, Done> LEAVE = new Call<>("shards.list.leave", SHORT);

    /** Reserves a number and a shard for a new member. Until {@link #RELAY} has succeeded, a repeat gets the same. */
    public static final Call<PlaceMember, PlacedMember> PLACE = new Call<>("shards.member.place", LONG);

    /** Runs an administrator's action on the member's shard, unless that is this lake. */
    public static final Call<MemberAction, Relayed> RELAY = new Call<>("shards.member.relay", LONG);

    /** Lists the members that this lake's database does not have, as {@code GET /api/accounts} does. */
    public static final Call<Done, Document> LIST_MEMBERS = new Call<>("shards.members.list", LONG);

    /** Lists the moves that a request calls for, and what stands in their way. Changes nothing. */
    public static final Call<MoveRequest, Document> PLAN = new Call<>("shards.moves.plan", PLANNING);

    /** Queues those moves. It can be repeated. */
    public static final Call<MoveRequest, Document> QUEUE_MOVES = new Call<>("shards.moves.queue", PLANNING);

    /** Lists the open and the recent moves. */
    public static final Call<Done, Document> LIST_MOVES = new Call<>("shards.moves.list", SHORT);

    /** Aborts one move, or all that have not reached the switch. */
    public static final Call<AbortMoves, Done> ABORT_MOVES = new Call<>("shards.moves.abort", LONG);

    /** Runs a step of a move for the coordinator, and writes its progress and result as lines of JSON. */
    public static final Call<RunStep, Done> RUN_STEP = new Call<>("shards.step.run", COPYING);

    /** Writes a part of an account for the shard that it is moving to. */
    public static final Call<SendPart, Done> SEND_PART = new Call<>("shards.part.send", COPYING);

    /** Tells another shard whether this one is the home of some accounts. */
    public static final Call<Document, Document> LIST_RESIDENCES = new Call<>("shards.residences.list", SHORT);

    /** The code of the fault that says that a shard does not answer. */
    public static final String UNREACHABLE = "shard-unreachable";
    /** A credential cannot be located. Anyone can get this fault, so it names no shard. */
    public static final Fault UNDECIDED =
            Fault.outside(UNREACHABLE, "A server that may hold this account is unavailable. Try again in a moment.");

    private ShardsApi() {}

    /**
     * The settings of a password on another shard, as in {@link PasswordApi}.
     *
     * @param complete whether all shards have replied
     */
    public record PasswordSettings(Optional<String> settings, boolean complete) implements BusMessage {}

    /** A JSON object. */
    public record Document(String json) implements BusMessage {}

    /**
     * Asks for the shards.
     *
     * @param fresh whether to look for changes by other processes first
     */
    public record ReadPeers(boolean fresh) implements BusMessage {}

    /** The shard that has a credential; empty if no other shard does. */
    public record Location(Optional<Peers.Peer> shard) implements BusMessage {}

    /**
     * A forwarded request.
     *
     * @param answered whether the shard answered it
     */
    public record Forwarded(String shard, boolean answered) implements BusMessage {}

    /**
     * Asks for a shard.
     *
     * @param ownUrl the coordinator's address, for its first shard if {@code coordinatorUrl} is empty
     */
    public record AddShard(
            String name,
            String url,
            String key,
            Optional<String> coordinatorName,
            Optional<String> coordinatorUrl,
            String ownUrl)
            implements BusMessage {}

    /** Asks to remove a shard. */
    public record RemoveShard(String name) implements BusMessage {}

    /** Asks for a new member. */
    public record PlaceMember(String name, Optional<Home> home) implements BusMessage {}

    /** A member who exists on a shard. */
    public record PlacedMember(Owner owner) implements BusMessage {}

    /**
     * Asks for an action.
     *
     * @param action the last segment of its route
     * @param body a JSON object
     */
    public record MemberAction(Owner member, String action, String body) implements BusMessage {}

    /**
     * Asks for moves: of one account to a shard, of all accounts away from a shard, or, without either, of all that the
     * strategy places elsewhere.
     *
     * @param leaveFiles whether files that were imported by path may stay behind
     */
    public record MoveRequest(Optional<Owner> account, Optional<String> shard, boolean leaveFiles)
            implements BusMessage {}

    /** Asks for a step. The stream belongs to {@code shards} until the call ends. */
    public record RunStep(Owner account, String step, String body, OutputStream response) implements BusMessage {}

    /**
     * Asks for a part of an account. The stream is handed over too.
     *
     * @param part {@code rows}, {@code originals} for their list, or the SHA-256 of one
     * @param receiver the name of the shard that asks
     */
    public record SendPart(Owner account, long epoch, String part, String receiver, OutputStream response)
            implements BusMessage {}

    /** The response of the member's shard; empty if the caller has to act. */
    public record Relayed(Optional<String> json) implements BusMessage {}
}
