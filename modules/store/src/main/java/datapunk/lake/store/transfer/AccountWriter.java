package datapunk.lake.store.transfer;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Optional;

/**
 * Writes one account as a stream for {@link AccountReader}: a header with the schema, the originals, and the rows of
 * each table in PostgreSQL's binary COPY format. The rows are an exact copy of one snapshot, including credentials.
 */
public final class AccountWriter {
    /** Where the originals come from. */
    @FunctionalInterface
    public interface OriginalSource {
        /** Opens the original with this key, unless it is missing. */
        Optional<InputStream> open(String key) throws IOException;
    }

    private final Connection source;
    private final Owner owner;

    /** Reads through a connection that has autocommit off and no open transaction. */
    public AccountWriter(Connection source, Owner owner) {
        this.source = source;
        this.owner = owner;
    }

    /**
     * Writes the stream and flushes it. Blocks.
     *
     * @param keys of the originals to send; those that the target already has can be left out
     */
    public void write(Collection<String> keys, OriginalSource originals, OutputStream target)
            throws IOException, SQLException {
        try (var statement = source.createStatement()) {
            statement.execute("set transaction isolation level repeatable read, read only");
            CopyLayout layout = CopyLayout.read(source);
            AccountEntry account = readAccount();
            var out = new FrameWriter(target);
            out.writeMessage(JsonObject.of(
                    "account", owner.shard(),
                    "name", account.name(),
                    "created", account.created(),
                    "schema", layout.toJson(),
                    "originals", keys.size()));
            for (String key : keys) {
                writeOriginal(key, originals, out);
            }
            for (CopyLayout.Table table : layout.tables()) {
                writeTable(table, out);
            }
            out.flush();
        } finally {
            if (!source.isClosed()) {
                source.rollback();
            }
        }
    }

    private AccountEntry readAccount() throws SQLException {
        return AccountEntry.list(source).stream()
                .filter(account -> account.owner().equals(owner) && !account.deleted())
                .findFirst()
                .orElseThrow(() -> Fault.missing("account-unknown", "There is no account " + owner.shard() + ".")
                        .exception());
    }

    /** A missing original is sent without content, which the reader reports like a damaged one. */
    private static void writeOriginal(String key, OriginalSource originals, FrameWriter out) throws IOException {
        out.writeMessage(JsonObject.of("original", key));
        try (InputStream content = originals.open(key).orElseGet(InputStream::nullInputStream)) {
            content.transferTo(out);
        }
    }

    private void writeTable(CopyLayout.Table table, FrameWriter out) throws IOException, SQLException {
        String condition = table.name().equals(CopyLayout.LOCALITY)
                ? Sql.of(AccountWriter.class, "copy_localities").formatted(owner.shard())
                : "shard_key = " + owner.shard();
        out.writeMessage(JsonObject.of("table", table.name()));
        out.writeMessage(TableCopy.write(source, table, condition, out).toJson());
    }
}
