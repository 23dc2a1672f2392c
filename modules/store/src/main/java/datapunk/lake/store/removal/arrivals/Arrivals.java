package datapunk.lake.store.removal.arrivals;

import datapunk.lake.bus.store.Observations;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;

/** What the marks of an account do to the records that a reading reports, in an import or before a file is rewritten. */
public record Arrivals(Connection connection, int shard) {
    /**
     * Returns the records that are not deleted, without what they repeat of deleted ones. The reading notes if it had any.
     *
     * @param read the records as the reader gave them
     * @param reported the same with their final IDs and conversations
     */
    public Observations withoutDeletedItems(UUID reading, Observations read, Observations reported)
            throws SQLException {
        var deleted = new DeletedItems(connection, shard);
        deleted.inheritMarks(reported);
        new VersionMarks(connection, shard).inherit(reading, reported.items());
        Observations wanted = deleted.without(reported);
        if (wanted.size() < reported.size()) {
            deleted.noteSkipped(reading, reported);
            deleted.noteAttachments(reading, reported, wanted);
        }
        Observations unquoted = new Quotations(connection, shard).clearReported(reading, read, wanted);
        Observations unnamed = new AttachmentNames(connection, shard).clearReported(unquoted);
        if (!unnamed.items().equals(unquoted.items())) {
            deleted.note(Map.of(reading, 0L));
        }
        return unnamed;
    }
}
