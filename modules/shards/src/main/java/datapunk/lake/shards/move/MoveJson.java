package datapunk.lake.shards.move;

import datapunk.lake.bus.store.shard.MoveStoreApi.Move;
import datapunk.lake.bus.store.shard.MoveStoreApi.Order;
import datapunk.lake.bus.store.shard.MoveStoreApi.Progress;
import datapunk.lake.bus.store.shard.MoveStoreApi.Step;
import datapunk.lake.shards.move.MovePlanner.Plan;
import datapunk.lake.shards.move.MovePlanner.PlannedMove;
import datapunk.lake.shards.move.MovePlanner.Unplaced;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The documents of {@code /api/shards/plan} and {@code /api/shards/moves}. */
record MoveJson(ShardList list) {
    private static final String MOVES = "moves";
    private static final String BYTES = "bytes";

    JsonObject describePlan(Plan plan) {
        return JsonObject.of(MOVES, toArray(plan.moves(), this::describe))
                .put(
                        BYTES,
                        plan.moves().stream()
                                .mapToLong(move -> move.order().bytes())
                                .sum())
                .put("unplaced", toArray(plan.unplaced(), MoveJson::describe));
    }

    JsonObject describeMoves(List<Move> moves) {
        return JsonObject.of(MOVES, toArray(moves, this::describe));
    }

    JsonObject describeQueued(List<Move> moves, List<PlannedMove> skipped, List<Unplaced> unplaced) {
        return describeMoves(moves)
                .put("skipped", toArray(skipped, this::describe))
                .put("unplaced", toArray(unplaced, MoveJson::describe));
    }

    private JsonObject describe(PlannedMove move) {
        Optional<MoveCheck> check = move.check().filter(found -> found.account().isPresent());
        Optional<JsonObject> account = check.flatMap(MoveCheck::account);
        return describe(move.order(), Optional.of(move.name()))
                .put(BYTES, check.map(MoveCheck::bytes).orElse(null))
                .put("rowBytes", check.map(MoveCheck::rowBytes).orElse(null))
                .put(
                        "originalBytes",
                        check.map(found -> found.source().originalBytes()).orElse(null))
                .put(
                        "devices",
                        account.map(found -> found.getInteger("devices")).orElse(null))
                .put(
                        "mqttDevices",
                        account.map(found -> found.getInteger("mqttDevices")).orElse(null))
                .put(
                        "blockers",
                        toArray(
                                move.blockers(),
                                fault -> JsonObject.of("code", fault.code(), "detail", fault.detail())));
    }

    private JsonObject describe(Move move) {
        Progress progress = move.progress();
        Step step = progress.step();
        Map<Step, Instant> began = new EnumMap<>(move.history());
        var history = new JsonObject();
        began.forEach((one, time) -> history.put(one.code(), time.toString()));
        Optional<Long> pause = Optional.ofNullable(began.get(Step.FENCE))
                .flatMap(from -> Optional.ofNullable(began.get(Step.CLEANUP))
                        .map(to -> Duration.between(from, to).toMillis()));
        return JsonObject.of("id", move.id(), "batch", move.batch())
                .mergeIn(describe(move.order(), move.name()))
                .put("reason", move.order().reason())
                .put("step", step.code())
                .put("abortable", step.isBefore(Step.SWITCH))
                .put(BYTES, move.order().bytes())
                .put("copiedBytes", Math.min(progress.copied(), move.order().bytes()))
                .put("pauseMillis", pause.orElse(null))
                .put("problem", progress.problem().orElse(null))
                .put("history", history)
                .put("created", history.getString(Step.QUEUED.code()))
                .put("finished", step.isBefore(Step.DONE) ? null : history.getString(step.code()));
    }

    private JsonObject describe(Order order, Optional<String> name) {
        return JsonObject.of("account", order.account())
                .put("name", name.orElse(null))
                .put("from", order.source())
                .put("to", order.target())
                .put("url", list.find(order.target()).map(Shard::url).orElse(null));
    }

    private static JsonObject describe(Unplaced member) {
        return JsonObject.of(
                        "account",
                        member.entry().account(),
                        "name",
                        member.entry().name())
                .put("shard", member.entry().shard())
                .put("reason", member.reason());
    }

    private static <T> JsonArray toArray(List<T> values, Function<T, JsonObject> describe) {
        return new JsonArray(values.stream().map(describe).toList());
    }
}
