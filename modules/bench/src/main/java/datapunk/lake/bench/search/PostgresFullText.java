package datapunk.lake.bench.search;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/** The baseline for latency: a stored tsvector with a GIN index, any word may match, ranked by ts_rank. */
record PostgresFullText(Connection connection) {

    /** Loads a file with one text per line, which must have no tabs or backslashes. */
    void load(Path lines) throws IOException, SQLException {
        try (Statement statement = connection.createStatement();
                Reader reader = Files.newBufferedReader(lines)) {
            statement.execute("""
                    create unlogged table baseline (
                        body  text not null,
                        words tsvector generated always as (to_tsvector('english', body)) stored
                    )""");
            connection.unwrap(PGConnection.class).getCopyAPI().copyIn("copy baseline (body) from stdin", reader);
            statement.execute("set maintenance_work_mem = '512MB'");
            statement.execute("create index on baseline using gin (words)");
            statement.execute("vacuum analyze baseline");
        }
    }

    /** Fetches the best twenty texts for words separated by spaces, and returns how many there were. */
    int search(String query) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("""
                select body from baseline where words @@ to_tsquery('english', ?)
                order by ts_rank(words, to_tsquery('english', ?)) desc limit 20""")) {
            // A generic plan would parse the query again for every row.
            select.unwrap(PGStatement.class).setPrepareThreshold(0);
            select.setString(1, query.replace(" ", " | "));
            select.setString(2, query.replace(" ", " | "));
            int count = 0;
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    count++;
                }
            }
            return count;
        }
    }
}
