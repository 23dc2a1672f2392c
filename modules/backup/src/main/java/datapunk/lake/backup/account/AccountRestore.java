package datapunk.lake.backup.account;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.files.PlacedFile;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.restore.BackupRestore;
import datapunk.lake.backup.restore.KeptSources;
import datapunk.lake.backup.write.BackupWriter;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.pg.Database;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.store.transfer.AccountEntry;
import datapunk.lake.store.transfer.AccountReader;
import datapunk.lake.store.transfer.AccountWriter;
import datapunk.lake.store.transfer.RestoredAccount;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.logging.Logger;

/**
 * Restores one member into a lake that is not running. The backup is loaded into a temporary database, from which the
 * member is copied in one transaction.
 */
public final class AccountRestore {
    private static final Logger LOG = Logger.getLogger(AccountRestore.class.getName());

    /** Before this migration, all accounts shared their originals. */
    private static final String ORIGINALS_BY_ACCOUNT = "V028_originals";

    /**
     * What was restored.
     *
     * @param previous the location of a backup with the data that was replaced; empty if the lake lacked the member
     * @param missing the names of files that are missing or damaged in the backup
     */
    public record Result(AccountEntry account, long points, Optional<String> previous, List<String> missing) {
        public Result {
            missing = List.copyOf(missing);
        }
    }

    private final LakeRestore restore;
    private final BackedUpLake lake;
    private final BackupPlaces backups;
    private final OriginalStore store;

    /** Restores into this lake, after backing it up to {@code backups} if it still has the member. */
    public AccountRestore(LakeRestore restore, BackedUpLake lake, BackupPlaces backups) {
        this.restore = restore;
        this.lake = lake;
        this.backups = backups;
        this.store = lake.stores().originals();
    }

    /** Restores a member. A failure or a kill leaves the member as before. */
    public Result restore(Backup backup, AccountChoice choice) {
        if (!backup.manifest().contents().migrations().contains(ORIGINALS_BY_ACCOUNT)) {
            throw new BackupException("This backup is from a version that had no members. Leave out --account to"
                    + " restore the whole lake.");
        }
        var database = new Database(lake.database());
        try (Connection connection = database.openChecked()) {
            requireReady(connection);
        } catch (SQLException e) {
            throw database.explain(e);
        }
        return new BackupRestore(restore, lake.stores(), backup).withTemporaryDatabase(temporary -> {
            try (Connection source = temporary.open();
                    Connection target = database.openChecked()) {
                return replace(backup, choice, source, target);
            } catch (SQLException e) {
                throw database.explain(e);
            } catch (StoreException e) {
                throw new BackupException(e.getMessage(), e);
            }
        });
    }

    private static void requireReady(Connection target) throws SQLException {
        if (!Schema.isCurrent(target) || AccountEntry.list(target).isEmpty()) {
            throw new BackupException("A member can only be restored into a lake that last ran with this version. Start"
                    + " the lake once (" + CommandName.with("up") + "), stop it, and try again.");
        }
        if (RestoredAccount.countLakeConnections(target) > 0) {
            throw new BackupException(
                    "A lake is running on this database. Stop it on every host before restoring a member.");
        }
        target.rollback();
    }

    private Result replace(Backup backup, AccountChoice choice, Connection source, Connection target)
            throws IOException, SQLException {
        AccountEntry member = choice.findInBackup(AccountEntry.list(source));
        List<AccountEntry> accounts = AccountEntry.list(target);
        boolean hasMoved = RestoredAccount.hasMoved(target, member.owner());
        target.rollback();
        AccountEntry account = choice.placeInLake(member, accounts);
        if (hasMoved) {
            throw new BackupException(member.name() + " has moved to another shard, or is moving. Nothing was changed."
                    + " Restore the member on the shard that the coordinator lists; this backup works there too.");
        }
        boolean exists = member.findIn(accounts).isPresent();
        restore.removals().applyToMember(source, backup.origin(), member.owner(), target, exists);
        Optional<String> previous = exists ? Optional.of(backUp()) : Optional.empty();
        requireReady(target); // again, because another host may have started meanwhile

        var rows = new RestoredAccount(source, target, account.owner(), exists);
        rows.prepareBackup(account.name());
        long points = rows.countPoints();
        Map<String, ListedFile> files = adoptFiles(backup, account.owner(), source);
        source.commit();

        Map<String, Long> present = store.listOf(account.owner());
        Map<String, Long> wanted = new TreeMap<>();
        files.forEach((key, file) -> wanted.put(key, file.bytes()));
        wanted.entrySet().removeAll(present.entrySet());
        requireSpace(wanted);
        String place = new Places(lake.folderId(), store.shared().isPresent()).store();
        rows.releaseOriginals(place, wanted.keySet()); // so that a kill leaves none of them for long
        target.commit();

        try (Scratch scratch = Scratch.create(lake.data().resolve("tmp"), 0, "uploaded files")) {
            restore.progress().at("copying the account", 0);
            var originals = new StoreTarget(store, scratch.path().resolve("original"));
            AccountReader.Loaded loaded = CopyPipe.copy(
                    out -> new AccountWriter(source, account.owner())
                            .write(
                                    wanted.keySet(),
                                    key -> open(backup, Objects.requireNonNull(files.get(key)), scratch),
                                    out),
                    new AccountReader(target, originals, rows.keptTables()),
                    restore.progress());
            rows.settle();
            rows.releaseOriginals(place, present.keySet());
            target.commit();
            LOG.info(() -> "event=account-restored account=" + account.owner().shard() + " rows=" + loaded.rows());
            return new Result(
                    account,
                    points,
                    previous,
                    loaded.missing().stream()
                            .map(key -> Objects.requireNonNull(files.get(key)).describe())
                            .toList());
        }
    }

    /** The files that the member needs in the lake's store, by key. Those from folders that are gone are among them. */
    private Map<String, ListedFile> adoptFiles(Backup backup, Owner owner, Connection source)
            throws IOException, SQLException {
        Map<String, ListedFile> files = new TreeMap<>();
        try (FileList list = backup.listFiles();
                var sources = new KeptSources(source)) {
            list.forEach(file -> {
                if (OriginalKey.isKey(file.key())
                        && OriginalKey.owner(file.key()).equals(owner)
                        && !PlacedFile.isPresent(file, lake.stores().buckets())) {
                    files.put(file.key(), file);
                    sources.add(file);
                }
            });
        }
        return files;
    }

    /** A file is checked before it is sent, so that a damaged one counts as missing and the others are still restored. */
    private static Optional<InputStream> open(Backup backup, ListedFile file, Scratch scratch) throws IOException {
        Path checked = scratch.path().resolve("checked");
        try (OutputStream out = Files.newOutputStream(checked)) {
            backup.copyShared(file, out, _ -> {});
        } catch (UnreadableException _) {
            return Optional.empty();
        }
        return Optional.of(Files.newInputStream(checked, StandardOpenOption.DELETE_ON_CLOSE));
    }

    private String backUp() {
        try {
            return new BackupWriter(lake, backups.orderBeforeChange(Reason.RESTORE, false), restore.progress())
                    .write()
                    .location();
        } catch (BackupException e) {
            throw new BackupException(
                    "Nothing was changed, because the member's present data could not be backed up. " + e.getMessage(),
                    e);
        }
    }

    /** With a shared store, the originals only pass through the data folder, one at a time. */
    private void requireSpace(Map<String, Long> originals) throws IOException {
        var sizes = originals.values().stream().mapToLong(Long::longValue);
        restore.requireSpace(
                lake.data(), store.shared().isPresent() ? sizes.max().orElse(0) : sizes.sum());
    }
}
