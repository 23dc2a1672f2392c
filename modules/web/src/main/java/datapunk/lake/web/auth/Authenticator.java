package datapunk.lake.web.auth;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.KeyApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.bus.store.StoreApi.FindAccount;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.AccountApi.AccountStatus;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.DirectoryEntry;
import datapunk.lake.model.Owner;
import datapunk.lake.model.account.AccountName;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.web.problem.Problem;
import io.vertx.core.Future;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Finds the caller behind an access token or the secret of a session. For one event loop. */
public final class Authenticator {
    /** The header with which a command on the server selects an account. */
    public static final String ACCOUNT_HEADER = "Lake-Account";

    /** The start of every read-only API key. */
    static final String KEY_PREFIX = "lake_ro_";

    /** Longest wait for the database when the account was found recently and can be used without it. */
    private static final long TIMEOUT_SECONDS = 3;

    private static final Fault AWAY = Fault.outside(
            "database-away", "Cannot sign in because the database is unavailable. Try again in a moment.");
    private static final Fault LOCAL_KEY_NEEDED = Fault.user(
            "local-key-needed",
            "Only commands on the server's own machine can act for another account. Remove the header " + ACCOUNT_HEADER
                    + ".");
    private final Bus bus;
    private final Token localKey;
    private final Caller localCaller;
    private final RecentAccounts recent;

    /**
     * Accepts what the store knows, and the local key as a token of the owner.
     *
     * @param changes see {@link CredentialChanges#count}
     */
    public Authenticator(Bus bus, Owner owner, String localKey, InstantSource clock, LongSupplier changes) {
        this.bus = bus;
        this.localKey = Token.of(localKey);
        this.localCaller = new Caller(new Account(owner, "owner"), true, Optional.empty());
        this.recent = new RecentAccounts(clock, changes);
        bus.subscribe(AccountApi.CHANGED, account -> recent.removeAll(account.owner()));
    }

    /** The caller with this token or session secret; fault {@code token-unknown}. */
    public Future<Caller> authenticate(String secret) {
        Token token = Token.of(secret);
        if (token.same(localKey)) {
            return Future.succeededFuture(localCaller);
        }
        String hash = token.hex();
        return account(hash).map(account -> new Caller(account, false, Optional.of(hash)));
    }

    /** Like {@link #authenticate}, but accepts a member who has yet to set up a required second factor. */
    Future<Caller> authenticateForSetUp(String secret) {
        String hash = Token.of(secret).hex();
        return authenticate(secret)
                .recover(error -> isFault(error, AccountApi.SECOND_FACTOR_REQUIRED)
                        ? bus.ask(StoreApi.FIND_ACCOUNT, new FindAccount(hash, true))
                                .map(account -> new Caller(account, false, Optional.of(hash)))
                        : Future.failedFuture(error));
    }

    /**
     * The caller with the local key who acts for the account in this value of {@link #ACCOUNT_HEADER}; faults
     * {@code local-key-needed}, {@code account-unknown} and {@code account-disabled}.
     */
    public Future<Caller> authenticateFor(String secret, String header) {
        if (!Token.of(secret).same(localKey)) {
            return Future.failedFuture(LOCAL_KEY_NEEDED.exception());
        }
        return bus.ask(AccountApi.LIST, new StoreApi.ListAccounts()).compose(all -> {
            String wanted = decode(header);
            return AccountName.find(
                            wanted,
                            all.accounts(),
                            one -> one.account().owner().shard(),
                            one -> one.account().name())
                    .map(found -> Future.succeededFuture(actFor(found)))
                    .orElseGet(() -> explainMissing(wanted)
                            .compose(detail -> Future.failedFuture(
                                    Fault.missing("account-unknown", detail).exception())));
        });
    }

    private static Caller actFor(AccountStatus found) {
        if (found.state() == AccountApi.State.DELETING) {
            throw AccountApi.DELETING.exception();
        }
        if (found.state() == AccountApi.State.DISABLED) {
            throw AccountApi.DISABLED.exception();
        }
        return new Caller(found.account(), true, Optional.empty());
    }

    /** A coordinator also lists the members of other shards. */
    private Future<String> explainMissing(String wanted) {
        return bus.ask(ShardStoreApi.ENTRIES, new ShardStoreApi.ReadEntries(Optional.empty(), Optional.empty()))
                .map(all -> AccountName.find(wanted, all.entries(), DirectoryEntry::account, DirectoryEntry::name))
                .map(found -> found.map(entry -> entry.name() + " is on the shard " + entry.shard()
                                + ". Run the command on that shard's server.")
                        .orElseGet(() -> "No account has the name or ID \"" + wanted + "\". List accounts with: "
                                + CommandName.with("accounts")));
    }

    private static String decode(String header) {
        try {
            return URLDecoder.decode(header.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Fault.user("account-name-invalid", ACCOUNT_HEADER + " must be an ID or a percent-encoded name.")
                    .exception();
        }
    }

    /**
     * The caller with this read-only API key. It is looked up every time, so that revoking it takes effect at once. Fault
     * {@code data-being-corrected} while it could read what today's rules mask or delete.
     */
    Future<Caller> authenticateKey(String secret) {
        return bus.ask(KeyApi.USE, new KeyApi.UseKey(Token.of(secret).hex()))
                .map(key -> new Caller(key.account(), false, Optional.empty(), Optional.of(key)))
                .compose(caller -> bus.ask(IngestApi.REQUIRE_CORRECTED, new IngestApi.RequireCorrected(caller.owner()))
                        .map(caller));
    }

    /**
     * Whether a caller is still signed in. A session that ended in another process is noticed within five seconds.
     */
    public Future<Boolean> isSignedIn(Caller caller) {
        return isSignedIn(caller.secretHash());
    }

    /** The same for the {@link Caller#secretHash} of an earlier request. */
    public Future<Boolean> isSignedIn(Optional<String> secretHash) {
        return secretHash
                .map(hash -> account(hash).map(true).recover(error -> Future.succeededFuture(!isRefused(error))))
                .orElseGet(() -> Future.succeededFuture(true));
    }

    /** The account behind a hash. Requests do not wait while the database is asked again about a recent one. */
    private Future<Account> account(String hash) {
        Optional<Account> known = recent.of(hash);
        if (known.isEmpty()) {
            return lookUp(hash);
        }
        if (recent.isDue(hash)) {
            lookUp(hash);
        }
        return Future.succeededFuture(known.get());
    }

    private Future<Account> lookUp(String hash) {
        RecentAccounts.Lookup lookup = recent.startLookup(hash);
        Future<Account> answer = bus.ask(StoreApi.FIND_ACCOUNT, new FindAccount(hash));
        return (recent.remembers(hash) ? answer.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS) : answer)
                .onSuccess(account -> recent.add(lookup, account))
                .recover(error -> {
                    if (isRefused(error)) {
                        recent.remove(hash);
                    }
                    return isDatabaseAway(error)
                            ? recent.ofWhileAway(hash)
                                    .map(Future::succeededFuture)
                                    .orElseGet(() -> Future.failedFuture(AWAY.exception()))
                            : Future.failedFuture(error);
                });
    }

    /** Whether an error means that nobody has this token or session, or that none was sent. */
    public static boolean isUnknown(Throwable error) {
        return isRefused(error)
                && !isFault(error, AccountApi.DISABLED)
                && !isFault(error, AccountApi.SECOND_FACTOR_REQUIRED);
    }

    private static boolean isFault(Throwable error, Fault fault) {
        return error instanceof FaultException known && known.fault().equals(fault);
    }

    /** Whether an error means that the token or session is unknown, or that its account may not use it. */
    public static boolean isRefused(Throwable error) {
        return error instanceof FaultException f && Problem.of(f.fault()).status() == 401;
    }

    private static boolean isDatabaseAway(Throwable error) {
        return error instanceof TimeoutException
                || error instanceof FaultException known
                        && (known.fault().category() == Fault.Category.OUTSIDE
                                || known.fault().category() == Fault.Category.CAPACITY);
    }
}
