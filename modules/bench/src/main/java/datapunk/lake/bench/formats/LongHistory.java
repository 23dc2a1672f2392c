package datapunk.lake.bench.formats;

import datapunk.lake.formats.TemporaryFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** A large history database of Chrome, Messages or Notes, and a plain query of it as the baseline. */
final class LongHistory {
    private static final int BYTES_PER_VISIT = 50;
    private static final int BYTES_PER_MESSAGE = 200;
    private static final int BYTES_PER_NOTE = 550;
    private static final int VISITS_PER_PAGE = 4;

    private LongHistory() {}

    /** The sample with further visits, of about this many bytes. */
    static byte[] of(byte[] sample, int bytes) {
        String numbers = "with recursive n(i) as (select 10 union all select i + 1 from n where i < %d) ";
        int visits = bytes / BYTES_PER_VISIT;
        return onCopy(sample, (statement, file) -> {
            statement.execute(
                    numbers.formatted(10 + (visits / VISITS_PER_PAGE))
                            + "insert into urls select i, 'https://example.org/articles/' || i, 'The title of article ' || i, 4 from n");
            statement.execute(numbers.formatted(visits) + "insert into visits select i, 10 + i / " + VISITS_PER_PAGE
                    + ", 13261964690134513 + i * 60000000, i - 1, 805306368, i from n");
            return Files.readAllBytes(file);
        });
    }

    /** The sample of Messages with copies of a message whose text is in a typed stream, of about this many bytes. */
    static byte[] addMessages(byte[] sample, int bytes) {
        return onCopy(sample, (statement, file) -> {
            statement.execute("with recursive n(i) as (select 100 union all select i + 1 from n where i < "
                    + bytes / BYTES_PER_MESSAGE
                    + ") insert into message (ROWID, guid, attributedBody, handle_id, date, is_from_me)"
                    + " select i, 'copy-' || i, attributedBody, handle_id, date + i * 60000000000, i % 2"
                    + " from n, (select * from message where attributedBody is not null limit 1)");
            statement.execute("insert into chat_message_join select 1, ROWID from message where ROWID >= 100");
            return Files.readAllBytes(file);
        });
    }

    /** The sample of Notes with copies of its first note, of about this many bytes. */
    static byte[] addNotes(byte[] sample, int bytes) {
        return onCopy(sample, (statement, file) -> {
            statement.execute("with recursive n(i) as (select 100 union all select i + 1 from n where i < "
                    + bytes / BYTES_PER_NOTE
                    + ") insert into ZICCLOUDSYNCINGOBJECT (Z_PK, ZIDENTIFIER, ZTITLE1, ZFOLDER, ZCREATIONDATE3)"
                    + " select i, 'copy-' || i, 'Note ' || i, 3, 700000000 + i * 60 from n");
            statement.execute("insert into ZICNOTEDATA (ZNOTE, ZDATA) select Z_PK,"
                    + " (select ZDATA from ZICNOTEDATA limit 1) from ZICCLOUDSYNCINGOBJECT where Z_PK >= 100");
            return Files.readAllBytes(file);
        });
    }

    private static String chooseQuery(Statement statement) throws SQLException {
        try (ResultSet table =
                statement.executeQuery("select name from sqlite_master where name in ('message', 'ZICNOTEDATA')")) {
            return switch (table.next() ? table.getString(1) : "") {
                case "message" -> "select * from chat_message_join j join message m on m.ROWID = j.message_id";
                case "ZICNOTEDATA" -> "select * from ZICNOTEDATA d join ZICCLOUDSYNCINGOBJECT n on n.Z_PK = d.ZNOTE";
                default -> "select v.*, u.url, u.title from visits v join urls u on u.id = v.url";
            };
        }
    }

    /** Reads every value of every visit, message or note, and returns their number. */
    static long read(byte[] content) {
        return onCopy(content, (statement, _) -> {
            long values = 0;
            try (ResultSet rows = statement.executeQuery(chooseQuery(statement))) {
                int columns = rows.getMetaData().getColumnCount();
                while (rows.next()) {
                    for (int i = 1; i <= columns; i++) {
                        values += rows.getObject(i) == null ? 0 : 1;
                    }
                }
            }
            return values;
        });
    }

    private interface Work<T> {
        T run(Statement statement, Path file) throws SQLException, IOException;
    }

    private static <T> T onCopy(byte[] content, Work<T> work) {
        try (TemporaryFolders.Folder folder = TemporaryFolders.SYSTEM.create()) {
            Path file = Files.write(folder.path().resolve("History"), content);
            try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                    Statement statement = connection.createStatement()) {
                return work.run(statement, file);
            }
        } catch (SQLException | IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
