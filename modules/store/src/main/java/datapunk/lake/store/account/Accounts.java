package datapunk.lake.store.account;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.bus.store.StoreApi.CreateAccount;
import datapunk.lake.bus.store.StoreApi.FindAccount;
import datapunk.lake.bus.store.StoreApi.RenewToken;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The accounts of the lake. Failures are faults. */
public final class Accounts {
    private static final Logger LOG = Logger.getLogger(Accounts.class.getName());
    private static final int ATTEMPTS = 5;

    private final Pool pool;
    private final Writes writes;

    /** Accounts in this database. */
    public Accounts(Pool pool, Writes writes) {
        this.pool = pool;
        this.writes = writes;
    }

    /** The account behind an access token or the secret of a session; fault {@code token-unknown}. */
    public Future<Account> find(FindAccount question) {
        return run("account_find", Tuple.of(question.tokenHash()))
                .recover(e -> Future.failedFuture(SqlFaults.of(e)))
                .compose(rows -> rows.size() == 0
                        ? Future.failedFuture(
                                Fault.user("token-unknown", "Invalid token or expired session. Sign in again.")
                                        .exception())
                        : Future.succeededFuture(rows.iterator().next()))
                .onSuccess(row -> noteUse(row, question.tokenHash()))
                .map(Accounts::account);
    }

    /** Notes the use of a session once an hour; nobody waits for it, and nobody is refused when it fails. */
    private void noteUse(Row row, String secretHash) {
        if (row.getBoolean("unnoted")) {
            run("session_used", Tuple.of(secretHash))
                    .onFailure(error -> LOG.log(Level.INFO, "event=session-use-not-noted", error));
        }
    }

    /** Replaces the token of an account and ends its sessions and API keys; fault {@code account-unknown}. */
    public Future<Account> renew(RenewToken question) {
        return write("account_renew", Tuple.of(question.owner().shard(), question.tokenHash()))
                .recover(e -> Future.failedFuture(SqlFaults.of(e)))
                .compose(rows -> rows.size() == 0
                        ? Future.failedFuture(Fault.user("account-unknown", "Account not found.")
                                .exception())
                        : Future.succeededFuture(account(rows.iterator().next())));
    }

    /** Creates an account under the next free shard key; the first one is the owner's. Fault {@code name-taken}. */
    public Future<Account> create(CreateAccount question) {
        return create(question, ATTEMPTS);
    }

    private Future<Account> create(CreateAccount question, int attempts) {
        return write("account_create", Tuple.of(question.name(), question.tokenHash()))
                .map(rows -> account(rows.iterator().next()))
                .recover(error -> {
                    String taken = taken(error);
                    if (taken.equals("account_pkey") && attempts > 1) {
                        return create(question, attempts - 1);
                    }
                    if (taken.equals("account_name_key")) {
                        return Future.failedFuture(Fault.user(
                                        "name-taken", "An account with that name already exists. Choose another name.")
                                .exception());
                    }
                    return Future.failedFuture(SqlFaults.of(error));
                });
    }

    /** Name of the violated unique constraint, empty if the error is another one. */
    private static String taken(Throwable error) {
        return error instanceof PgException pg && "23505".equals(pg.getSqlState())
                ? String.valueOf(pg.getConstraint())
                : "";
    }

    /** All accounts, oldest first. */
    public Future<StoreApi.Accounts> list() {
        return run("accounts", Tuple.tuple())
                .map(rows -> {
                    var accounts = new ArrayList<Account>();
                    rows.forEach(row -> accounts.add(account(row)));
                    return new StoreApi.Accounts(accounts);
                })
                .recover(e -> Future.failedFuture(SqlFaults.of(e)));
    }

    private static Account account(Row row) {
        return new Account(new Owner(row.getInteger(0)), row.getString(1));
    }

    private Future<RowSet<Row>> write(String name, Tuple values) {
        return writes.run(Sql.of(Accounts.class, name), values);
    }

    private Future<RowSet<Row>> run(String name, Tuple values) {
        return pool.preparedQuery(Sql.of(Accounts.class, name)).execute(values);
    }
}
