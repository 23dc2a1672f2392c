package datapunk.lake.store.account;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.KeyApi;
import datapunk.lake.bus.store.KeyApi.ApiKey;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers the calls of {@link KeyApi}. */
public final class KeyTable {
    private static final Fault UNKNOWN =
            Fault.user("api-key-unknown", "Invalid or revoked API key. Create a new one in Settings.");

    private final Pool pool;
    private final Writes writes;

    /** The keys in this database. */
    public KeyTable(Pool pool, Writes writes) {
        this.pool = pool;
        this.writes = writes;
    }

    /** See {@link KeyApi#CREATE}. */
    public Future<ApiKey> create(KeyApi.CreateKey key) {
        String[] kinds = key.kinds().stream().map(KindGroup::code).toArray(String[]::new);
        var taken = Fault.user("name-taken", "A key named \"" + key.name() + "\" already exists. Choose another name.");
        var expires = key.expires().map(time -> time.atOffset(ZoneOffset.UTC));
        return write("key_create", Tuple.of(key.owner().shard(), key.name(), kinds, key.hash(), expires.orElse(null)))
                .map(rows -> key(nonEmpty(rows, taken).iterator().next()));
    }

    /** See {@link KeyApi#LIST}. */
    public Future<KeyApi.ApiKeys> list(KeyApi.ListKeys request) {
        return run("keys", Tuple.of(request.owner().shard()))
                .map(rows -> new KeyApi.ApiKeys(rows.stream().map(KeyTable::key).toList()));
    }

    /** See {@link KeyApi#USE}. */
    public Future<ApiKey> use(KeyApi.UseKey request) {
        return run("key_use", Tuple.of(request.hash()))
                .map(rows -> Accounts.requireEnabled(
                        nonEmpty(rows, UNKNOWN).iterator().next()))
                .map(KeyTable::requireUnexpired);
    }

    private static ApiKey requireUnexpired(Row row) {
        ApiKey key = key(row);
        if (row.getBoolean("expired")) {
            throw Fault.user(
                            "api-key-expired",
                            "This API key expired at " + key.expires().orElseThrow()
                                    + ". Create a new one in Settings.")
                    .exception();
        }
        return key;
    }

    /** See {@link KeyApi#REVOKE}. */
    public Future<ApiKey> revoke(KeyApi.RevokeKey request) {
        var missing = Fault.missing("api-key-not-found", "API key not found. It may have been revoked already.");
        return write("key_revoke", Tuple.of(request.owner().shard(), request.id()))
                .map(rows -> key(nonEmpty(rows, missing).iterator().next()));
    }

    private static RowSet<Row> nonEmpty(RowSet<Row> rows, Fault otherwise) {
        if (rows.rowCount() == 0) {
            throw otherwise.exception();
        }
        return rows;
    }

    private static ApiKey key(Row row) {
        return new ApiKey(
                new Account(new Owner(row.getInteger("shard_key")), row.getString("account")),
                row.getUUID("id"),
                row.getString("name"),
                Stream.of(row.getArrayOfStrings("kinds"))
                        .flatMap(code -> KindGroup.of(code).stream())
                        .toList(),
                row.getOffsetDateTime("created").toInstant(),
                Optional.ofNullable(row.getOffsetDateTime("last_used")).map(OffsetDateTime::toInstant),
                Optional.ofNullable(row.getOffsetDateTime("expires")).map(OffsetDateTime::toInstant));
    }

    private Future<RowSet<Row>> write(String name, Tuple values) {
        return writes.run(Sql.of(KeyTable.class, name), values)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)));
    }

    private Future<RowSet<Row>> run(String name, Tuple values) {
        return pool.preparedQuery(Sql.of(KeyTable.class, name))
                .execute(values)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)));
    }
}
