package datapunk.lake.store.account;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.bus.store.StoreApi.CreateAccount;
import datapunk.lake.bus.store.StoreApi.FindAccount;
import datapunk.lake.bus.store.StoreApi.RenewToken;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.AccountApi.AccountStatus;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The accounts of the lake. Failures are faults. */
public final class Accounts {
    static final Fault TOKEN_UNKNOWN = Fault.user("token-unknown", "Invalid token or expired session. Sign in again.");

    private static final Logger LOG = Logger.getLogger(Accounts.class.getName());
    private static final int ATTEMPTS = 50;
    private static final Fault UNKNOWN = Fault.missing("account-unknown", "Account not found.");
    private static final Fault NAME_TAKEN =
            Fault.user("name-taken", "An account with that name already exists. Choose another name.");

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
                        ? Future.failedFuture(TOKEN_UNKNOWN.exception())
                        : Future.succeededFuture(rows.iterator().next()))
                .map(Accounts::requireEnabled)
                .map(row -> question.forSetUp() ? row : requireSecondFactor(row))
                .onSuccess(row -> noteUse(row, question.tokenHash()))
                .map(Accounts::account);
    }

    /** The row of a credential, unless its column {@code disabled} is true; fault {@code account-disabled}. */
    public static Row requireEnabled(Row row) {
        if (row.getBoolean("disabled")) {
            throw AccountApi.DISABLED.exception();
        }
        return row;
    }

    private static Row requireSecondFactor(Row row) {
        if (row.getBoolean("lacks_second_factor")) {
            throw AccountApi.SECOND_FACTOR_REQUIRED.exception();
        }
        return row;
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
                        ? Future.failedFuture(UNKNOWN.exception())
                        : Future.succeededFuture(account(rows.iterator().next())));
    }

    /** Creates an account under the next free shard key; the first one is the owner's. Fault {@code name-taken}. */
    public Future<Account> create(CreateAccount question) {
        return create(Tuple.of(question.name(), question.tokenHash()), ATTEMPTS);
    }

    /** See {@link AccountApi#ADD}. */
    public Future<Account> addMember(AccountApi.AddMember request) {
        return create(Tuple.of(request.name()).addString(null), ATTEMPTS);
    }

    /** Concurrent statements choose the same key, so all but one fail and check the name again. */
    private Future<Account> create(Tuple nameAndToken, int attempts) {
        return write("account_create", nameAndToken)
                .compose(
                        rows -> rows.size() == 0
                                ? Future.failedFuture(NAME_TAKEN.exception())
                                : Future.succeededFuture(account(rows.iterator().next())),
                        error -> isCollision(error) && attempts > 1
                                ? create(nameAndToken, attempts - 1)
                                : Future.failedFuture(SqlFaults.of(error)));
    }

    private static boolean isCollision(Throwable error) {
        return error instanceof PgException pg && "23505".equals(pg.getSqlState());
    }

    /** See {@link AccountApi#INVITE}. */
    public Future<AccountStatus> invite(AccountApi.InviteMember request) {
        int shard = request.owner().shard();
        return change(
                "member_invite",
                Tuple.of(shard, request.codeHash(), request.validity().toSeconds()));
    }

    /** See {@link AccountApi#RESET}. */
    public Future<AccountStatus> reset(AccountApi.ResetMember request) {
        return change("account_renew", Tuple.of(request.owner().shard()).addString(null));
    }

    /** See {@link AccountApi#SET_DISABLED}. */
    public Future<AccountStatus> setDisabled(AccountApi.SetDisabled request) {
        return change("member_disable", Tuple.of(request.owner().shard(), request.disabled()));
    }

    /** See {@link AccountApi#READ_PROFILE}. */
    public Future<AccountApi.Profile> readProfile(AccountApi.ReadProfile request) {
        return requireRow(run("profile", Tuple.of(request.owner().shard())))
                .map(row -> new AccountApi.Profile(Optional.ofNullable(row.getString(0)), row.getBoolean(1)));
    }

    /** See {@link AccountApi#SET_DISPLAY_NAME}. */
    public Future<AccountApi.DisplayName> setDisplayName(AccountApi.SetDisplayName request) {
        String wanted = request.displayName().orElse(null);
        return readProfile(new AccountApi.ReadProfile(request.owner())).compose(profile -> {
            String read = profile.displayName().orElse("");
            request.seen().check(JsonObject.of("displayName", read), JsonObject.of("displayName", wanted));
            Tuple values =
                    Tuple.of(request.owner().shard(), wanted, request.seen().isEmpty() ? null : read);
            return requireRow(write("display_name_set", values)).map(row -> {
                if (!Objects.equals(row.getString(0), wanted)) {
                    throw Seen.describeConflict(JsonObject.of("displayName", Objects.toString(row.getString(0), "")));
                }
                return new AccountApi.DisplayName(request.displayName());
            });
        });
    }

    /** See {@link AccountApi#SET_CHECKLIST}. */
    public Future<AccountApi.Checklist> setChecklist(AccountApi.SetChecklist request) {
        return requireRow(write("checklist_set", Tuple.of(request.owner().shard(), request.dismissed())))
                .map(row -> new AccountApi.Checklist(row.getBoolean(0)));
    }

    private static Future<Row> requireRow(Future<RowSet<Row>> result) {
        return result.recover(error -> Future.failedFuture(SqlFaults.of(error)))
                .map(rows -> rows.stream().findAny().orElseThrow(UNKNOWN::exception));
    }

    /** See {@link AccountApi#DELETE}. */
    public Future<AccountStatus> delete(AccountApi.DeleteMember request) {
        return statusAfter("member_delete", Tuple.of(request.owner().shard()));
    }

    /** Like {@link #statusAfter}, for a statement that leaves deleted accounts alone; fault {@code account-deleting}. */
    private Future<AccountStatus> change(String name, Tuple values) {
        return statusAfter(name, values).map(status -> {
            if (status.state() == AccountApi.State.DELETING) {
                throw AccountApi.DELETING.exception();
            }
            return status;
        });
    }

    /** Runs a statement whose first value is the account, and returns the account's new status. */
    private Future<AccountStatus> statusAfter(String name, Tuple values) {
        return write(name, values)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)))
                .compose(_ -> statuses(values.getInteger(0)))
                .map(found -> found.stream().findFirst().orElseThrow(UNKNOWN::exception));
    }

    /** See {@link AccountApi#LIST}. */
    public Future<AccountApi.AccountStatuses> listStatuses() {
        return statuses(null).map(AccountApi.AccountStatuses::new);
    }

    private Future<List<AccountStatus>> statuses(@Nullable Integer shard) {
        return run("account_statuses", Tuple.tuple().addInteger(shard))
                .recover(error -> Future.failedFuture(SqlFaults.of(error)))
                .map(rows -> rows.stream().map(Accounts::status).toList());
    }

    private static AccountStatus status(Row row) {
        return new AccountStatus(
                account(row),
                AccountApi.State.valueOf(row.getString("state")),
                row.getOffsetDateTime("created").toInstant(),
                Optional.ofNullable(row.getOffsetDateTime("last_used")).map(OffsetDateTime::toInstant),
                Optional.ofNullable(row.getOffsetDateTime("invitation_expires")).map(OffsetDateTime::toInstant),
                Optional.ofNullable(row.getString("display_name")));
    }

    /** All accounts that are not deleted, oldest first. */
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
