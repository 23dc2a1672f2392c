package datapunk.lake.store.transfer;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * A row of the table {@code account}. Lakes number their accounts independently, so two rows are the same account only
 * if they were also created at the same time.
 *
 * @param name empty once a deletion has finished
 * @param created in microseconds since the epoch
 */
public record AccountEntry(Owner owner, String name, long created, boolean deleted, boolean disabled) {
    /** Lists all accounts by their number, including deleted ones. */
    public static List<AccountEntry> list(Connection connection) throws SQLException {
        return new Statements(connection, AccountEntry.class)
                .query("copy_accounts").texts().stream()
                        .map(row -> new AccountEntry(
                                new Owner(Integer.parseInt(row.get(0))),
                                row.get(1),
                                Long.parseLong(row.get(2)),
                                row.get(3).startsWith("t"),
                                row.get(4).startsWith("t")))
                        .toList();
    }

    /** The same account under another name. */
    public AccountEntry withName(String other) {
        return new AccountEntry(owner, other, created, deleted, disabled);
    }

    /**
     * Finds this account among those of another lake, unless it is absent or deleted there.
     *
     * @throws datapunk.lake.bus.FaultException if its number is, or once was, another account's
     */
    public Optional<AccountEntry> findIn(List<AccountEntry> accounts) {
        Optional<AccountEntry> found =
                accounts.stream().filter(other -> other.owner.equals(owner)).findFirst();
        if (found.isPresent() && found.get().created != created) {
            throw Fault.user(
                            "account-number-taken",
                            name + " has the account number " + owner.shard() + ", which in this lake belongs to "
                                    + (found.get().deleted ? "a deleted account" : "the account " + found.get().name)
                                    + ". These are different accounts, and an account cannot change its number."
                                    + " Nothing was changed.")
                    .exception();
        }
        return found.filter(other -> !other.deleted);
    }

    /** Whether another of these accounts has this one's name, regardless of case. */
    public boolean isNameTakenIn(List<AccountEntry> accounts) {
        return accounts.stream().anyMatch(other -> !other.owner.equals(owner) && other.name.equalsIgnoreCase(name));
    }
}
