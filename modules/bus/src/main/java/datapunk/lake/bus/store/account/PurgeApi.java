package datapunk.lake.bus.store.account;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreApi.ListAccounts;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;

/** Calls of {@code store} that remove the rows of accounts after {@link AccountApi#DELETE}. All can be repeated. */
public final class PurgeApi {
    private static final Duration LONG = Duration.ofHours(1);

    /** Counts what an account has stored. */
    public static final Call<ForAccount, Contents> COUNT = new Call<>("store.account.count", Duration.ofMinutes(1));

    /** All accounts that were deleted or are being deleted. */
    public static final Call<ListAccounts, DeletedAccounts> LIST =
            new Call<>("store.accounts.deleted", Duration.ofSeconds(10));

    /** Removes the rows of a deleted account from all tables, in one transaction. */
    public static final Call<ForAccount, Purged> PURGE = new Call<>("store.account.purge", LONG);

    /** Removes the localities that only a purged account used, and then its name. */
    public static final Call<ForAccount, Done> FINISH = new Call<>("store.account.finish", LONG);

    private PurgeApi() {}

    /** Names an account. */
    public record ForAccount(Owner owner) implements BusMessage {}

    /**
     * The numbers of things that an account has stored.
     *
     * @param items including hidden ones
     * @param devices live devices that were not removed
     */
    public record Contents(long points, long measurements, long items, long edits, long imports, long devices)
            implements BusMessage {}

    /**
     * A deleted account.
     *
     * @param age the time since its deletion was requested, by the database's clock
     * @param finished whether its name has been removed
     */
    public record DeletedAccount(Owner owner, Duration age, boolean finished) {}

    /** The deleted accounts, ordered by number. */
    public record DeletedAccounts(List<DeletedAccount> accounts) implements BusMessage {
        public DeletedAccounts {
            accounts = List.copyOf(accounts);
        }
    }

    /**
     * The result of a purge.
     *
     * @param skipped whether nothing was done, because the account is not deleted or another process is purging it
     * @param busy whether another transaction was working on the account, so that new rows may follow
     */
    public record Purged(boolean skipped, boolean busy, long rows) implements BusMessage {}

    /** Whether a module still had something of a deleted account, so that it should be asked again. */
    public record Remains(boolean found) implements BusMessage {}
}
