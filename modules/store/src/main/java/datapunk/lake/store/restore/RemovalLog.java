package datapunk.lake.store.restore;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The table {@code removal_log}, which triggers fill. It has one entry for each credential and deletion, and a hiding counts
 * as a deletion here. Of two entries for the same thing the newer one counts, so copies can be merged in any order. The
 * caller owns the transactions.
 */
public final class RemovalLog {
    /** The channel on which every commit that changes the log is announced. */
    public static final String CHANNEL = "lake_removal_log";

    private static final int BATCH_SIZE = 1000;

    private final Statements statements;

    /** Works on the log in this database. */
    public RemovalLog(Connection connection) {
        this.statements = new Statements(connection, RemovalLog.class);
    }

    /** Whether a schema with these migrations has the log. */
    public static boolean isIn(List<String> migrations) {
        return migrations.stream().anyMatch(name -> name.endsWith("_removal_log"));
    }

    /** Finds a name that a lake shares with all its backups, and with no other lake. It has none before its first account. */
    public Optional<String> findLakeName() throws SQLException {
        return statements.query("lake_name").first(row -> row.getString(1));
    }

    /** Reads a text that changes whenever the log does. */
    public String readStamp() throws SQLException {
        return statements.queryList("stamp", String.class).getFirst();
    }

    /** Reads all entries, each as one line of JSON. */
    public void forEachEntry(Consumer<String> consumer) throws SQLException {
        statements.query("entries", Optional.empty()).forEach(BATCH_SIZE, row -> consumer.accept(row.getString(1)));
    }

    /** Makes every entry of a copy count as newer. An older backup's entries have the time of its migration. */
    public void backdate() throws SQLException {
        statements.update("backdate");
    }

    /**
     * Adds the newer entries of a copy.
     *
     * @param repeatsDeletions whether the deletions among them are to be repeated, or only remembered
     */
    public void merge(Iterator<String> entries, boolean repeatsDeletions) throws SQLException {
        var batches = new Batches(json -> statements.update("merge", repeatsDeletions, json));
        while (entries.hasNext()) {
            batches.add(entries.next());
        }
        batches.flush();
    }

    /** Adds the newer entries that another database has for an account. */
    public void merge(RemovalLog other, Owner owner) throws SQLException {
        other.send(owner, json -> statements.update("merge", true, json));
    }

    /** Takes over the deletions of an account whose rows come from another database. */
    public void replaceDeletions(RemovalLog other, Owner owner) throws SQLException {
        other.send(owner, json -> statements.update("replace", json));
    }

    private void send(Owner owner, Receiver receiver) throws SQLException {
        var batches = new Batches(receiver);
        statements.query("entries", owner.shard()).forEach(BATCH_SIZE, row -> batches.add(row.getString(1)));
        batches.flush();
    }

    /** Applies the merged changes to credentials. The deletions stay pending until {@link DeletionReplay} runs. */
    public void apply() throws SQLException {
        for (String statement : List.of("unfence", "revoke_members", "revoke", "carry_over", "settle")) {
            statements.execute(statement);
        }
    }

    /** Takes back the deletion of a member, whose credentials stay revoked. */
    public void returnMember(Owner owner) throws SQLException {
        statements.update("return_member", owner.shard());
    }

    /** Lists the pending deletions of one account, or of all. */
    public List<DeletedData> listPending(Optional<Owner> owner) throws SQLException {
        return statements
                .query("summary", owner.map(Owner::shard))
                .list(row -> new DeletedData(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getLong(4),
                        row.getObject(5, OffsetDateTime.class).toInstant()));
    }

    /** Takes back the pending deletions of one account, or of all, so that their data stays. */
    public void cancelPending(Optional<Owner> owner) throws SQLException {
        statements.update("cancel", owner.map(Owner::shard));
    }

    private interface Receiver {
        void receive(String jsonArray) throws SQLException;
    }

    private static final class Batches {
        private final Receiver receiver;
        private final List<String> entries = new ArrayList<>();

        Batches(Receiver receiver) {
            this.receiver = receiver;
        }

        void add(String entry) throws SQLException {
            entries.add(entry);
            if (entries.size() == BATCH_SIZE) {
                flush();
            }
        }

        void flush() throws SQLException {
            receiver.receive("[" + String.join(",", entries) + "]");
            entries.clear();
        }
    }
}
