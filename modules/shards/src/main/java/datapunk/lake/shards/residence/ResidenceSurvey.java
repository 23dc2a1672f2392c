package datapunk.lake.shards.residence;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.shard.MoveStoreApi;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.ResidenceApi.Selection;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.residence.ResidenceRules.MoveStatus;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What the other shards have said about some accounts.
 *
 * @param responses by shard, of those that have responded
 * @param complete whether all have, and none knows of further shards
 * @param moves the coordinator's open moves, if it has responded
 */
record ResidenceSurvey(Map<String, List<Residence>> responses, boolean complete, Optional<List<OpenMove>> moves) {
    private static final String ACCOUNTS = "accounts";
    private static final String MOVES = "moves";

    record OpenMove(int account, String target, long epoch) {}

    /** Asks all other shards at once. Blocks. */
    static ResidenceSurvey take(Bus bus, PeerClient client, ShardList list, List<Integer> accounts) {
        JsonObject question = JsonObject.of(ACCOUNTS, new JsonArray(accounts));
        Map<Shard, Future<JsonObject>> calls = new HashMap<>();
        list.others()
                .forEach(shard -> calls.put(
                        shard, client.call(shard, HttpMethod.POST, "/residences", question, PeerClient.QUICK)));
        Future.join(List.copyOf(calls.values())).otherwiseEmpty().await();
        calls.values().removeIf(Future::failed);
        Map<String, List<Residence>> responses = new HashMap<>();
        calls.forEach(
                (shard, call) -> responses.put(shard.name(), parse(call.result(), ACCOUNTS, ResidenceJson::parse)));
        boolean complete = calls.size() == list.others().size()
                && calls.values().stream().allMatch(call -> call.result().getLong("listVersion") <= list.version());
        Optional<List<OpenMove>> moves = list.isSharded() && !list.isCoordinator()
                ? Optional.ofNullable(calls.get(list.shards().getFirst()))
                        .map(call -> parse(call.result(), MOVES, ResidenceSurvey::parseMove))
                : Optional.of(readOpenMoves(bus));
        return new ResidenceSurvey(responses, complete, moves);
    }

    /** This lake's response to another one's survey. Blocks. */
    static JsonObject respond(Bus bus, ShardList list, JsonObject question) {
        if (!(question.getValue(ACCOUNTS) instanceof JsonArray numbers)
                || !numbers.stream().allMatch(Integer.class::isInstance)) {
            throw Fault.user("body-malformed", "Send accounts, a list of numbers.")
                    .exception();
        }
        List<Residence> residences = new Residences(bus)
                .read(
                        Selection.LISTED,
                        numbers.stream().map(Integer.class::cast).toList());
        List<JsonObject> moves = readOpenMoves(bus).stream()
                .map(move -> JsonObject.of("account", move.account(), "target", move.target(), "epoch", move.epoch()))
                .toList();
        return JsonObject.of("listVersion", list.version(), MOVES, new JsonArray(moves))
                .put(
                        ACCOUNTS,
                        new JsonArray(
                                residences.stream().map(ResidenceJson::write).toList()));
    }

    private static List<OpenMove> readOpenMoves(Bus bus) {
        return bus.ask(MoveStoreApi.READ, new MoveStoreApi.ReadMoves(false)).await().moves().stream()
                .map(move -> new OpenMove(
                        move.order().account(),
                        move.order().target(),
                        move.progress().epoch()))
                .toList();
    }

    private static OpenMove parseMove(JsonObject json) {
        return new OpenMove(json.getInteger("account"), json.getString("target"), json.getLong("epoch"));
    }

    private static <T> List<T> parse(JsonObject response, String field, Function<JsonObject, T> parser) {
        return response.getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .map(parser)
                .toList();
    }

    /** The other shards' copies, by account. */
    Map<Integer, List<Residence>> groupByAccount() {
        return new TreeMap<>(responses)
                .values().stream().flatMap(List::stream).collect(Collectors.groupingBy(Residence::account));
    }

    /** A target's files stay between two attempts, whereas a source's fence is for one attempt only. */
    MoveStatus findMove(Residence own, String self) {
        boolean isSource = own.moveEpoch() > 0;
        return moves.map(open -> open.stream()
                                .anyMatch(move -> move.account() == own.account()
                                        && (isSource
                                                ? move.epoch() == own.moveEpoch()
                                                : move.target().equals(self)))
                        ? MoveStatus.OPEN
                        : MoveStatus.NONE)
                .orElse(MoveStatus.UNKNOWN);
    }
}
