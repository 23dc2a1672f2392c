package datapunk.lake.backup.account;

import datapunk.lake.backup.BackupException;
import datapunk.lake.model.account.AccountName;
import datapunk.lake.store.transfer.AccountEntry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Which member to restore.
 *
 * @param typed the name or ID in the backup
 * @param newName for a member that is not in the lake
 */
public record AccountChoice(String typed, Optional<String> newName) {
    private static final int ADMINISTRATOR = 1;

    /** Finds the member among the accounts of a backup. */
    AccountEntry findInBackup(List<AccountEntry> all) {
        List<AccountEntry> accounts =
                all.stream().filter(account -> !account.deleted()).toList();
        AccountEntry found = AccountName.find(
                        typed, accounts, one -> one.owner().shard(), AccountEntry::name)
                .orElseThrow(() ->
                        new BackupException("This backup has no account \"" + typed + "\". " + listMembers(accounts)));
        if (found.owner().shard() == ADMINISTRATOR) {
            throw new BackupException("The administrator cannot be restored alone. Leave out --account to restore the"
                    + " whole lake. " + listMembers(accounts));
        }
        return found;
    }

    private static String listMembers(List<AccountEntry> accounts) {
        String names = accounts.stream()
                .filter(account -> account.owner().shard() != ADMINISTRATOR)
                .map(AccountEntry::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "The backup has no members." : "The members in the backup are: " + names + ".";
    }

    /** The member as the lake will have it. One that is still there keeps its name and state. */
    AccountEntry placeInLake(AccountEntry member, List<AccountEntry> lake) {
        Optional<AccountEntry> present = member.findIn(lake);
        if (present.isPresent()) {
            if (newName.filter(name -> !name.equals(present.get().name())).isPresent()) {
                throw new BackupException(
                        "This member is still in the lake, as " + present.get().name()
                                + ", and cannot be renamed or duplicated. Leave out --as to replace the member's data.");
            }
            return present.get();
        }
        AccountEntry named = member.withName(newName.orElse(member.name()));
        if (named.isNameTakenIn(lake)) {
            throw new BackupException("The name " + named.name() + " now belongs to another account. Nothing was"
                    + " changed. Choose another name for the restored member with --as NAME.");
        }
        return named;
    }
}
