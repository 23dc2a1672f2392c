package datapunk.lake.store.account;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.KeyApi;
import datapunk.lake.bus.store.KeyApi.ApiKey;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers the calls of {@link KeyApi}. */
public final class KeyTable {
    private static final Fault UNKNOWN =
            Fault.user("api-key-unknown", "Invalid or revoked API key. Create a new one in Settings.");

    private final Queries reads;
    private final Queries writes;

    /** The keys in this database. */
    public KeyTable(Pool pool, Writes writes) {
        this.reads = new Queries(pool, KeyTable.class);
        this.writes = new Queries(writes::run, KeyTable.class);
    }

    /** See {@link KeyApi#CREATE}. */
    public Future<ApiKey> create(KeyApi.CreateKey key) {
        String[] kinds = key.kinds().stream().map(KindGroup::code).toArray(String[]::new);
        var taken = Fault.user("name-taken", "A key named \"" + key.name() + "\" already exists. Choose another name.");
        var expires = key.expires().map(time -> time.atOffset(ZoneOffset.UTC));
        return writes.rows(
                        "key_create",
                        Tuple.of(key.owner().shard(), key.name(), kinds, key.hash(), expires.orElse(null)))
                .map(rows -> key(nonEmpty(rows, taken).getFirst()));
    }

    /** See {@link KeyApi#LIST}. */
    public Future<KeyApi.ApiKeys> list(KeyApi.ListKeys request) {
        return reads.rows("keys", Tuple.of(request.owner().shard()))
                .map(rows -> new KeyApi.ApiKeys(rows.stream().map(KeyTable::key).toList()));
    }

    /** See {@link KeyApi#USE}. */
    public Future<ApiKey> use(KeyApi.UseKey request) {
        return reads.rows("key_use", Tuple.of(request.hash()))
                .map(rows -> Accounts.requireEnabled(nonEmpty(rows, UNKNOWN).getFirst()))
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
        return writes.rows("key_revoke", Tuple.of(request.owner().shard(), request.id()))
                .map(rows -> key(nonEmpty(rows, missing).getFirst()));
    }

    private static List<Row> nonEmpty(List<Row> rows, Fault otherwise) {
        if (rows.isEmpty()) {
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
}
