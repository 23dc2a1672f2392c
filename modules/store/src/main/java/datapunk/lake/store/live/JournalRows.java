package datapunk.lake.store.live;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.live.JournalApi.Journal;
import datapunk.lake.bus.store.live.JournalApi.Journals;
import datapunk.lake.bus.store.live.JournalApi.ListJournals;
import datapunk.lake.bus.store.live.JournalApi.Quarantine;
import datapunk.lake.bus.store.live.JournalApi.Quarantined;
import datapunk.lake.bus.store.live.JournalApi.ReadQuarantine;
import datapunk.lake.bus.store.live.TailApi.KeptMessage;
import datapunk.lake.bus.store.live.TailApi.KeptMessages;
import datapunk.lake.bus.store.live.TailApi.ReadRejected;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** Reads journals and their quarantine. Failures are faults. */
public final class JournalRows {
    private final Queries queries;

    /** The journals in this database. */
    public JournalRows(Pool pool) {
        this.queries = new Queries(pool, JournalRows.class);
    }

    Future<Journals> list(ListJournals asked) {
        return require(asked.owner(), asked.device())
                .compose(_ -> queries.list(
                        "journals",
                        JournalRows::journal,
                        asked.owner().shard(),
                        asked.device(),
                        asked.before().orElse(null),
                        asked.limit()))
                .map(Journals::new);
    }

    private Future<?> require(Owner owner, String device) {
        return queries.list("device_known", row -> row, owner.shard(), Columns.storable(device))
                .map(found -> found.stream().findAny().orElseThrow(DeviceRows::unknown));
    }

    private static Journal journal(Row row) {
        Map<String, Long> reasons = new HashMap<>();
        row.getJsonObject("reasons")
                .forEach(reason -> reasons.put(reason.getKey(), ((Number) reason.getValue()).longValue()));
        return new Journal(
                row.getLocalDate("day"),
                row.getLong("first"),
                row.getLong("last"),
                row.getLong("messages"),
                Columns.counts(row),
                reasons);
    }

    Future<Quarantine> quarantine(ReadQuarantine asked) {
        UUID journal = new JournalKey(asked.device(), asked.day()).id();
        return require(asked.owner(), asked.device())
                .compose(_ -> queries.list(
                        "rejects", row -> row, asked.owner().shard(), journal, asked.offset(), asked.limit()))
                .map(rows -> new Quarantine(
                        rows.stream()
                                .filter(row -> row.getLong(1) != null)
                                .map(row -> new Quarantined(
                                        row.getLong(1),
                                        row.getLong(2),
                                        row.getString(3),
                                        row.getString(4),
                                        row.getString(5)))
                                .toList(),
                        rows.getFirst().getLong(0)));
    }

    Future<KeptMessages> messages(ReadRejected asked) {
        Future<?> known = asked.device().isPresent()
                ? require(asked.owner(), asked.device().get())
                : Future.succeededFuture(Done.DONE);
        return known.compose(_ -> queries.list(
                        "messages",
                        JournalRows::message,
                        asked.owner().shard(),
                        asked.device().orElse(null),
                        asked.before()))
                .map(KeptMessages::new);
    }

    private static KeptMessage message(Row row) {
        return new KeptMessage(
                row.getLong("number"),
                DeviceRows.device(row),
                row.getLocalDate("day"),
                TailFormat.message(row.getBuffer("message").getBytes()));
    }
}
