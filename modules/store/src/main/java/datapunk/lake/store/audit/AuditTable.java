package datapunk.lake.store.audit;

import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.AuditApi.AuditEntries;
import datapunk.lake.bus.store.audit.AuditApi.AuditEntry;
import datapunk.lake.bus.store.audit.AuditApi.ListEntries;
import datapunk.lake.bus.store.audit.AuditApi.Position;
import datapunk.lake.bus.store.audit.AuditCode;
import datapunk.lake.bus.store.audit.AuditEvent;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.Stream;

/** The table of the audit log. Each action has its own limit, so that no flood of one pushes out the others. */
final class AuditTable {
    static final int KEPT_PER_ACTION = 500;
    private static final int KEPT_DAYS = 365;

    /** What became of an entry. */
    enum Outcome {
        WRITTEN,
        FENCED,
        /** The account was deleted, or is on another shard. */
        NO_ACCOUNT
    }

    private final Pool pool;

    AuditTable(Pool pool) {
        this.pool = pool;
    }

    Future<Outcome> add(Position position, AuditEvent event, int count) {
        Tuple values = Tuple.of(
                event.log().shard(),
                position.time().atOffset(ZoneOffset.UTC),
                position.id(),
                event.action().code(),
                event.origin().actor().code(),
                event.origin().address(),
                event.origin().browser(),
                event.subject(),
                event.member().map(Owner::shard).orElse(null),
                count,
                event.action().isMerged(),
                KEPT_DAYS,
                KEPT_PER_ACTION);
        return run("add", values)
                .map(rows -> rows.stream()
                        .map(row -> row.getBoolean("fenced") ? Outcome.FENCED : Outcome.WRITTEN)
                        .findFirst()
                        .orElse(Outcome.NO_ACCOUNT));
    }

    Future<AuditEntries> list(ListEntries request) {
        String[] actions = Stream.of(AuditAction.values())
                .filter(action ->
                        request.category().map(action.category()::equals).orElse(true))
                .map(AuditAction::code)
                .toArray(String[]::new);
        Tuple values = Tuple.of(
                request.owner().shard(),
                actions,
                KEPT_DAYS,
                request.after()
                        .map(after -> after.time().atOffset(ZoneOffset.UTC))
                        .orElse(null),
                request.after().map(Position::id).orElse(null),
                request.limit() + 1);
        return run("list", values)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)))
                .map(rows -> new AuditEntries(
                        rows.stream()
                                .limit(request.limit())
                                .map(row -> readEntry(request.owner(), row))
                                .toList(),
                        rows.size() > request.limit()));
    }

    private static AuditEntry readEntry(Owner owner, Row row) {
        var origin = new AuditEvent.Origin(
                AuditCode.find(AuditEvent.Actor.values(), row.getString("actor"))
                        .orElse(AuditEvent.Actor.UNKNOWN),
                row.getString("address"),
                row.getString("browser"));
        var event = new AuditEvent(
                owner,
                AuditCode.find(AuditAction.values(), row.getString("action")).orElseThrow(),
                origin,
                row.getString("subject"),
                Optional.ofNullable(row.getInteger("member")).map(Owner::new));
        return new AuditEntry(
                new Position(row.getOffsetDateTime("at").toInstant(), row.getUUID("id")),
                event,
                row.getInteger("count"),
                Optional.ofNullable(row.getString("member_name")));
    }

    private Future<RowSet<Row>> run(String name, Tuple values) {
        return pool.preparedQuery(Sql.of(AuditTable.class, name)).execute(values);
    }
}
