package datapunk.lake.store.transfer;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import org.postgresql.PGConnection;

/**
 * Loads the stream of an {@link AccountWriter} into a lake with the same schema, in place of whatever that lake has of
 * the account. The lake may be running, as long as it does not write for this account.
 */
public final class AccountReader {
    private static final Logger LOG = Logger.getLogger(AccountReader.class.getName());
    private static final String UNIQUE_VIOLATION = "23505";

    /** Where the originals go. */
    public interface OriginalTarget {
        /** A path for a temporary file. */
        Path temporaryFile();

        /** Whether the original with this key is there. */
        boolean has(String key) throws IOException;

        /** Moves a verified file into place, durably. */
        void move(Path file, String key) throws IOException;

        /** Deletes an original again. */
        void delete(String key) throws IOException;
    }

    /** A check on the target, which fails to prevent the load. */
    @FunctionalInterface
    interface Precondition {
        void require(Owner account) throws SQLException;
    }

    /**
     * What was loaded.
     *
     * @param rows of the account, in all tables that were replaced
     * @param missing the keys of originals that were missing or damaged at the source
     */
    public record Loaded(long rows, List<String> missing) {
        public Loaded {
            missing = List.copyOf(missing);
        }
    }

    private final Connection target;
    private final Statements statements;
    private final Optional<OriginalTarget> originals;
    private final Set<String> kept;

    /**
     * Writes through a connection that has autocommit off and no open transaction.
     *
     * @param kept the tables in which the target keeps its own rows of the account; empty for an exact copy
     */
    public AccountReader(Connection target, OriginalTarget originals, Set<String> kept) {
        this(target, Optional.of(originals), kept);
    }

    /** Loads an exact copy from a stream that has no originals. */
    AccountReader(Connection target) {
        this(target, Optional.empty(), Set.of());
    }

    private AccountReader(Connection target, Optional<OriginalTarget> originals, Set<String> kept) {
        this.target = target;
        this.statements = new Statements(target, AccountReader.class);
        this.originals = originals;
        this.kept = Set.copyOf(kept);
    }

    /**
     * Loads a stream in one transaction, which the caller then commits. After a failure, the transaction is rolled back
     * and the originals that were added are deleted. Blocks.
     *
     * @throws datapunk.lake.bus.FaultException if the stream is damaged, has another schema, or conflicts with another
     *     account
     */
    public Loaded load(InputStream stream) throws IOException, SQLException {
        return load(stream, _ -> {});
    }

    /** Like {@link #load(InputStream)}, with a check that runs before any row, and again once accounts are locked. */
    Loaded load(InputStream stream, Precondition precondition) throws IOException, SQLException {
        List<String> added = new ArrayList<>();
        boolean complete = false;
        try {
            var in = new FrameReader(stream);
            JsonObject header = in.readMessage();
            CopyLayout layout = CopyLayout.read(target);
            layout.requireSame(header.getJsonObject("schema"));
            var account = new AccountEntry(
                    new Owner(header.getInteger("account")),
                    header.getString("name"),
                    header.getLong("created"),
                    false,
                    false);
            requireNoConflict(account);
            precondition.require(account.owner());
            target.rollback(); // the originals can take hours
            List<String> missing = loadOriginals(in, account.owner(), header.getInteger("originals"), added);
            long rows = loadRows(in, account, layout, precondition);
            complete = true;
            return new Loaded(rows, missing);
        } finally {
            if (!complete) {
                discard(added);
            }
        }
    }

    private void requireNoConflict(AccountEntry account) throws SQLException {
        List<AccountEntry> accounts = AccountEntry.list(target);
        account.findIn(accounts);
        if (account.isNameTakenIn(accounts)) {
            throw Fault.user("name-taken", "Another account is named " + account.name() + ". Nothing was changed.")
                    .exception();
        }
    }

    private void discard(List<String> added) {
        try {
            for (String key : added) {
                originals.orElseThrow().delete(key);
            }
        } catch (IOException e) {
            LOG.warning(() -> "event=copied-original-not-deleted reason=\"" + e + "\"");
        }
        try {
            target.rollback();
        } catch (SQLException e) {
            LOG.fine("event=copy-connection-lost"); // which also ends the transaction
        }
    }

    private List<String> loadOriginals(FrameReader in, Owner owner, int count, List<String> added) throws IOException {
        List<String> missing = new ArrayList<>();
        if (count == 0) {
            return missing;
        }
        OriginalTarget store = originals.orElseThrow(() -> FrameReader.damaged("it has unexpected files"));
        Path file = store.temporaryFile();
        try {
            for (int i = 0; i < count; i++) {
                String key = in.readMessage().getString("original", "");
                if (!key.matches(owner.shard() + "/[0-9a-f]{64}")) {
                    throw FrameReader.damaged("it has a file of another account");
                }
                Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
                if (key.endsWith(new Sha256().add(file).hex())) {
                    if (!store.has(key)) {
                        added.add(key);
                    }
                    store.move(file, key);
                } else {
                    missing.add(key);
                }
            }
            return missing;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private long loadRows(FrameReader in, AccountEntry account, CopyLayout layout, Precondition precondition)
            throws IOException, SQLException {
        Owner owner = account.owner();
        statements.execute("copy_unfence");
        List<String> replaced =
                statements.query("copy_generation", owner.shard()).texts().getFirst();
        long rows = 0;
        for (CopyLayout.Table table : layout.tables()) {
            if (!table.name().equals(in.readMessage().getString("table"))) {
                throw FrameReader.damaged("the table " + table.name() + " is missing");
            }
            if (table.name().equals(CopyLayout.ACCOUNT)) {
                statements.execute("copy_accounts_lock");
                requireNoConflict(account); // again, because an account may have been created meanwhile
                precondition.require(owner);
            }
            if (kept.contains(table.name())) {
                in.readMessage();
            } else if (table.name().equals(CopyLayout.LOCALITY)) {
                statements.execute("copy_localities_stage");
                copy(in, table, "copied_locality", "true");
                statements.execute("copy_localities_add");
            } else {
                AccountTables.deleteRows(target, owner, table.name());
                String condition = "shard_key = " + owner.shard();
                TableCopy sent = copy(in, table, table.name(), condition);
                if (sent.rows() > 0
                        && !sent.equals(TableCopy.write(target, table, condition, OutputStream.nullOutputStream()))) {
                    throw FrameReader.damaged("the stored rows of " + table.name() + " have another checksum");
                }
                rows += sent.rows();
            }
        }
        in.requireEnd();
        for (CopyLayout.Table table : layout.tables()) {
            raiseSequences(table.name(), owner);
        }
        statements.execute("copy_invalidate", owner.shard(), replaced.get(0), replaced.get(1));
        return rows;
    }

    /** Rows that do not meet the condition are left out, so that the counts differ. */
    private TableCopy copy(FrameReader in, CopyLayout.Table table, String into, String condition)
            throws IOException, SQLException {
        String sql = "copy %s (%s) from stdin (format binary) where %s".formatted(into, table.columns(), condition);
        try {
            long rows = target.unwrap(PGConnection.class).getCopyAPI().copyIn(sql, in);
            TableCopy sent = TableCopy.parse(in.readMessage());
            if (rows != sent.rows()) {
                throw FrameReader.damaged("the number of rows in " + table.name() + " does not match");
            }
            return sent;
        } catch (SQLException e) {
            if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
                throw Fault.user(
                                "copy-key-taken",
                                "Another account in this lake has the same token or key, in the table " + table.name()
                                        + ". Nothing was changed. Replace it in one of the accounts.")
                        .exception();
            }
            throw e;
        }
    }

    /** New rows must be numbered after the copied ones. A sequence never goes back, because all accounts share it. */
    private void raiseSequences(String table, Owner owner) throws SQLException {
        for (List<String> column : statements.query("copy_sequences", table).texts()) {
            String sql =
                    Sql.of(AccountReader.class, "copy_sequence_raise").formatted(column.get(0), table, column.get(1));
            Statements.inline(target).execute(sql, column.get(1), owner.shard());
        }
    }
}
