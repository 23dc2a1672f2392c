package datapunk.lake.store.transfer;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.zip.CRC32C;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/**
 * What a binary COPY of some rows contained.
 *
 * @param checksum the sum of the rows' CRC-32C, which does not depend on their order
 */
record TableCopy(long rows, long checksum) {
    /** PostgreSQL sends each row in a message of its own, and the file's header together with the first. */
    private static final int HEADER_BYTES = 19;

    /** Writes the rows of a table that meet a condition. */
    static TableCopy write(Connection source, CopyLayout.Table table, String condition, OutputStream out)
            throws IOException, SQLException {
        CopyOut copy = source.unwrap(PGConnection.class)
                .getCopyAPI()
                .copyOut("copy (select %s from %s where %s) to stdout (format binary)"
                        .formatted(table.columns(), table.name(), condition));
        var crc = new CRC32C();
        long checksum = 0;
        int skipped = HEADER_BYTES;
        try {
            for (byte[] row = copy.readFromCopy(); row != null; row = copy.readFromCopy()) {
                crc.reset();
                crc.update(row, skipped, row.length - skipped);
                checksum += crc.getValue();
                skipped = 0;
                out.write(row);
            }
        } finally {
            if (copy.isActive()) { // a rollback would wait forever behind an unfinished COPY
                source.abort(Runnable::run);
            }
        }
        return new TableCopy(copy.getHandledRowCount(), checksum);
    }

    static TableCopy parse(JsonObject json) {
        return new TableCopy(json.getLong("rows", -1L), json.getLong("checksum", -1L));
    }

    JsonObject toJson() {
        return JsonObject.of("rows", rows, "checksum", checksum);
    }
}
