package datapunk.lake.store.account;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.PasswordApi;
import datapunk.lake.bus.store.account.PasswordApi.Stored;
import datapunk.lake.model.Owner;
import datapunk.lake.model.account.AccountName;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Optional;

/** The password hashes of the accounts. Failures are faults. */
public final class PasswordTable {
    private final Queries reads;
    private final Queries writes;

    /** Passwords in this database. */
    public PasswordTable(Pool pool, Writes writes) {
        this.reads = new Queries(pool, PasswordTable.class);
        this.writes = new Queries(writes::run, PasswordTable.class);
    }

    /** Answers the calls of {@link PasswordApi}. */
    public void answer(Bus bus) {
        bus.answer(
                PasswordApi.CHECK_USE,
                _ -> reads.rows("passwords_used", Tuple.tuple())
                        .map(rows -> new PasswordApi.InUse(rows.getFirst().getBoolean(0))));
        bus.answer(PasswordApi.FIND, this::find);
        bus.answer(PasswordApi.OPEN_SESSION, this::openSession);
        bus.answer(PasswordApi.READ, this::readStatus);
        bus.answer(
                PasswordApi.CHANGE,
                request -> change(request).onSuccess(_ -> bus.publish(AccountApi.CHANGED, request.account())));
    }

    /** Names are compared here, because case folding in PostgreSQL depends on the database's locale. */
    private Future<PasswordApi.Found> find(PasswordApi.FindPassword request) {
        String name = AccountName.parse(request.name()).orElse("");
        return reads.rows("passwords", Tuple.tuple())
                .map(rows ->
                        AccountName.find(name, rows, row -> row.getInteger("shard_key"), row -> row.getString("name")))
                .map(row -> new PasswordApi.Found(row.flatMap(PasswordTable::toStored)));
    }

    private Future<Done> openSession(PasswordApi.OpenSession request) {
        return writes.rows("password_open", Tuple.of(request.lookupHash(), request.secretHash(), request.browser()))
                .map(rows ->
                        Accounts.requireEnabled(rows.stream().findFirst().orElseThrow(PasswordApi.REFUSED::exception)))
                .map(Done.DONE);
    }

    private Future<PasswordApi.Status> readStatus(PasswordApi.ReadStatus request) {
        return reads.rows(
                        "password_status", Tuple.of(request.owner().shard(), request.secretHash(), request.tokenHash()))
                .map(PasswordTable::requireCaller)
                .map(row -> new PasswordApi.Status(
                        toStored(row), row.getBoolean("confirmed"), row.getBoolean("token_matches")));
    }

    private Future<PasswordApi.Changed> change(PasswordApi.Change request) {
        Tuple values = Tuple.of(request.account().owner().shard(), request.secretHash())
                .addString(request.hash().orElse(null));
        return writes.rows("password_change", values)
                .map(rows -> new PasswordApi.Changed(requireCaller(rows).getBoolean("had_password")));
    }

    private static Row requireCaller(List<Row> rows) {
        return rows.stream().findFirst().orElseThrow(Accounts.TOKEN_UNKNOWN::exception);
    }

    private static Optional<Stored> toStored(Row row) {
        return Optional.ofNullable(row.getString("hash"))
                .map(hash -> new Stored(
                        new Owner(row.getInteger("shard_key")),
                        hash.substring(0, hash.lastIndexOf('$')),
                        row.getString("lookup_hash"),
                        row.getOffsetDateTime("changed").toInstant()));
    }
}
