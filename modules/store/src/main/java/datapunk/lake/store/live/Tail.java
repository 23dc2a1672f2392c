package datapunk.lake.store.live;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.TailApi.AppendTail;
import datapunk.lake.bus.store.live.TailApi.TailAppended;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.WriteGate;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.day.ChangeBuilder;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Set;

/** The table {@code tail}. Appending takes no lock, so no fold, import or undo holds up an acknowledgement. */
public final class Tail {
    private final Queries queries;
    private final Queries writes;
    private final WriteGate gate;

    /** The tail in this database. An append changes a row even if it is a repetition, so it needs no barrier. */
    public Tail(Pool pool, Writes writes) {
        this.writes = new Queries(writes::runWithoutBarrier, Tail.class);
        this.gate = writes.gate();
        this.queries = new Queries(pool, Tail.class);
    }

    /**
     * What waits in the tail of an account.
     *
     * @param rows number of those that are to be folded
     * @param held number of those that could not be
     * @param why a sentence about one of these
     */
    record Backlog(Owner owner, long rows, long held, String why) {}

    /** Commits deliveries with one statement. */
    Future<TailAppended> append(AppendTail asked) {
        int shard = asked.owner().shard();
        Buffer data = Buffer.buffer(TailFormat.bytes(
                asked.deliveries().stream().map(TailFormat.Packed::of).toList()));
        String[] devices =
                asked.deliveries().stream().map(Delivery::device).distinct().toArray(String[]::new);
        return asked.once()
                .map(once -> writes.list(
                        "tail_append_once", Tail::appended, shard, data, devices, once.key(), once.content()))
                .orElseGet(() -> writes.list("tail_append", Tail::appended, shard, data, devices))
                .map(List::getFirst);
    }

    private static TailAppended appended(Row row) {
        if (row.getBoolean(2)) {
            throw Fault.user(
                            "idempotency-key-reused",
                            "This idempotency key was already used for a different message. Use a new key for each"
                                    + " message.")
                    .exception();
        }
        return new TailAppended(row.getBoolean(1), Set.of(row.getArrayOfStrings(0)));
    }

    /** Whether appends are refused at the moment. */
    boolean isRefusing() {
        return gate.refusal().isPresent();
    }

    /** The accounts that have anything in the tail. */
    Future<List<Backlog>> backlogs() {
        return queries.list(
                "tail_backlogs",
                row -> new Backlog(new Owner(row.getInteger(0)), row.getLong(1), row.getLong(2), row.getString(3)));
    }

    /** The number of the last row that is to be folded, 0 if there is none; fault {@code account-moving}. */
    Future<Long> end(Owner owner) {
        return queries.list("tail_end", row -> row, owner.shard())
                .map(List::getFirst)
                .compose(row -> row.getLong(0) > 0 && row.getBoolean(1)
                        ? Future.failedFuture(AccountApi.MOVING.exception())
                        : Future.succeededFuture(row.getLong(0)));
    }

    /** The numbers of the rows that could not be folded. */
    Future<List<Long>> held(Owner owner) {
        return queries.list("tail_held", row -> row.getLong(0), owner.shard());
    }

    /** Forgets the idempotency keys that are older than a day. */
    Future<?> forgetOldKeys() {
        return writes.list("keys_forget", row -> row);
    }

    /** What the fold of deliveries may change; it has no generation yet. */
    static Change coming(AppendTail appended) {
        var change = new ChangeBuilder();
        for (Delivery delivery : appended.deliveries()) {
            Observations observations = delivery.observations();
            observations.fixes().forEach(f -> addDays(change, ObservationKind.FIX, f.fixes()));
            observations.measurements().forEach(m -> addDays(change, m.kind(), m.measurements()));
            for (Item item : observations.items()) {
                change.derived(Set.of(item.kind()), Change.TIMELESS, Change.TIMELESS);
                change.span(item.span());
            }
            delivery.localities().keySet().forEach(cell -> change.cell(cell << 2 * (ZOrder.LEVEL - Gazetteer.LEVEL)));
        }
        return change.build(appended.owner(), 0);
    }

    private static void addDays(ChangeBuilder change, ObservationKind kind, DayTable<?> table) {
        for (int row = 0; row < table.size(); row = table.endOfDay(row)) {
            change.derived(Set.of(kind), table.day(row), table.day(row));
        }
    }
}
