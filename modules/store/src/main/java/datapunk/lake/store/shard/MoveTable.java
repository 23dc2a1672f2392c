package datapunk.lake.store.shard;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.shard.MoveStoreApi;
import datapunk.lake.bus.store.shard.MoveStoreApi.Move;
import datapunk.lake.bus.store.shard.MoveStoreApi.Moves;
import datapunk.lake.bus.store.shard.MoveStoreApi.Order;
import datapunk.lake.bus.store.shard.MoveStoreApi.Progress;
import datapunk.lake.bus.store.shard.MoveStoreApi.Step;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Answers the calls of {@link MoveStoreApi}. */
final class MoveTable {
    private final ShardStatements sql;

    MoveTable(ShardStatements sql) {
        this.sql = sql;
    }

    void answer(Bus bus) {
        bus.answer(MoveStoreApi.QUEUE, asked -> queue(asked.orders()));
        bus.answer(
                MoveStoreApi.READ,
                asked -> sql.read("moves", Tuple.of(asked.finishedToo())).map(MoveTable::toMoves));
        bus.answer(
                MoveStoreApi.CLAIM,
                asked -> sql.write("move_claim", Tuple.of(asked.runner())).map(MoveTable::toMoves));
        bus.answer(MoveStoreApi.RECORD, this::recordProgress);
        bus.answer(
                MoveStoreApi.ABORT,
                asked -> sql.write(
                                "moves_abort", Tuple.tuple().addLong(asked.id().orElse(null)))
                        .map(MoveTable::toMoves));
    }

    private Future<Done> queue(List<Order> orders) {
        Tuple values = Tuple.tuple()
                .addArrayOfInteger(orders.stream().map(Order::account).toArray(Integer[]::new))
                .addArrayOfString(orders.stream().map(Order::source).toArray(String[]::new))
                .addArrayOfString(orders.stream().map(Order::target).toArray(String[]::new))
                .addArrayOfString(orders.stream().map(Order::reason).toArray(String[]::new))
                .addArrayOfBoolean(orders.stream().map(Order::leaveFiles).toArray(Boolean[]::new))
                .addArrayOfLong(orders.stream().map(Order::bytes).toArray(Long[]::new));
        return sql.write("moves_queue", values).map(Done.DONE);
    }

    private Future<Done> recordProgress(MoveStoreApi.RecordMove asked) {
        Progress progress = asked.progress();
        Tuple values = Tuple.of(asked.id())
                .addUUID(asked.runner().orElse(null))
                .addString(progress.step().code())
                .addLong(progress.epoch())
                .addLong(progress.copied())
                .addString(progress.problem().orElse(null))
                .addBoolean(asked.keepClaim());
        return sql.writeRow("move_record", values, MoveStoreApi.TAKEN);
    }

    private static Moves toMoves(List<Row> rows) {
        return new Moves(rows.stream().map(MoveTable::toMove).toList());
    }

    private static Move toMove(Row row) {
        JsonObject history = row.getJsonObject("history");
        return new Move(
                row.getLong("id"),
                row.getLong("batch"),
                Optional.ofNullable(row.getString("name")),
                new Order(
                        row.getInteger("account"),
                        row.getString("source"),
                        row.getString("target"),
                        row.getString("reason"),
                        row.getBoolean("leave_files"),
                        row.getLong("bytes")),
                new Progress(
                        toStep(row.getString("step")),
                        row.getLong("epoch"),
                        row.getLong("copied"),
                        Optional.ofNullable(row.getString("problem"))),
                row.getInteger("pauses"),
                history.fieldNames().stream()
                        .collect(Collectors.toMap(
                                MoveTable::toStep,
                                step -> OffsetDateTime.parse(history.getString(step))
                                        .toInstant())));
    }

    private static Step toStep(String code) {
        return Step.valueOf(code.toUpperCase(Locale.ROOT));
    }
}
