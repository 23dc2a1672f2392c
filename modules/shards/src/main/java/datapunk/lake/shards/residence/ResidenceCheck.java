package datapunk.lake.shards.residence;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.Residence.Fence;
import datapunk.lake.bus.store.shard.ResidenceApi;
import datapunk.lake.bus.store.shard.ResidenceApi.Selection;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.residence.ResidenceRules.Evidence;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies the {@link ResidenceRules} to this lake's fenced accounts. The writable ones are compared with each other
 * shard once, because a snapshot of the machine may have been restored. All methods block.
 */
public final class ResidenceCheck {
    private final Bus bus;
    private final StateStore states;
    private final PeerClient client;
    private final Residences residences;
    private final Set<String> compared = new HashSet<>();
    private final Map<Residence, Long> firstSeen = new HashMap<>();

    /** A check of the accounts on this bus. */
    public ResidenceCheck(Bus bus, StateStore states, PeerClient client) {
        this.bus = bus;
        this.states = states;
        this.client = client;
        this.residences = new Residences(bus);
    }

    /** See {@link ShardsApi#LIST_RESIDENCES}. Thread-safe. */
    public JsonObject respond(JsonObject question) {
        return ResidenceSurvey.respond(bus, states.refresh().await().list(), question);
    }

    /**
     * Runs the check once. Runs must not overlap.
     *
     * @return the accounts that remain fenced or about to move
     */
    public List<Residence> run() {
        ShardList list = states.refresh().await().list();
        boolean all = list.others().stream().anyMatch(shard -> isUncompared(shard.name()));
        List<Residence> own = residences.read(all ? Selection.PRESENT : Selection.UNSETTLED, List.of());
        firstSeen.keySet().retainAll(Set.copyOf(own));
        if (own.stream().allMatch(one -> one.fence() == Fence.SUPERSEDED)) {
            compared.addAll(all ? list.names() : List.of());
            return own;
        }
        List<Integer> accounts = own.stream().map(Residence::account).toList();
        ResidenceSurvey first = ResidenceSurvey.take(bus, client, list, accounts);
        ResidenceSurvey survey = first.complete() ? ResidenceSurvey.take(bus, client, list, accounts) : first;
        Map<Integer, List<Residence>> before = first.groupByAccount();
        Map<Integer, List<Residence>> copies = survey.groupByAccount();
        for (Residence one : own) {
            List<Residence> others = copies.getOrDefault(one.account(), List.of());
            var evidence = new Evidence(
                    others.stream()
                            .filter(other -> other.created() == one.created())
                            .toList(),
                    survey.complete() && others.equals(before.getOrDefault(one.account(), List.of())),
                    survey.findMove(one, list.self()),
                    Duration.ofNanos(System.nanoTime() - firstSeen.computeIfAbsent(one, _ -> System.nanoTime())));
            apply(one, ResidenceRules.decide(one, evidence));
        }
        compared.addAll(all ? survey.responses().keySet() : Set.of());
        return residences.read(Selection.UNSETTLED, List.of());
    }

    private boolean isUncompared(String shard) {
        return !compared.contains(shard)
                && !states.peers().find(shard).map(Peers.Peer::unreachable).orElse(true);
    }

    /** A move or another process may have come first. */
    private void apply(Residence from, Residence to) {
        try {
            residences.change(from, to);
        } catch (FaultException e) {
            if (!e.fault().equals(ResidenceApi.CHANGED)) {
                throw e;
            }
        }
    }

    /** What the administrator should know about these accounts; empty if nothing. */
    public static String describeProblems(List<Residence> unsettled) {
        return (describe(
                                unsettled,
                                Fence.UNCONFIRMED,
                                "were restored, and are read-only until all shards have confirmed that they have no newer copy")
                        + describe(
                                unsettled,
                                Fence.SUPERSEDED,
                                "are on another shard, but this lake has a different copy of them. See docs/operating/sharding.md"))
                .strip();
    }

    private static String describe(List<Residence> unsettled, Fence fence, String problem) {
        String accounts = unsettled.stream()
                .filter(one -> one.fence() == fence)
                .map(one -> Integer.toString(one.account()))
                .collect(Collectors.joining(", "));
        return accounts.isEmpty() ? "" : "The accounts with the IDs " + accounts + " " + problem + ". ";
    }
}
