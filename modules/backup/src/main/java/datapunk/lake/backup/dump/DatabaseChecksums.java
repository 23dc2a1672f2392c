package datapunk.lake.backup.dump;

import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A checksum of the rows of every table, and the position of every sequence, by qualified name. */
record DatabaseChecksums(Map<String, String> relations, long rows) {
    /** Reads the whole database. The watch runs before each table, and may throw. */
    static DatabaseChecksums read(DatabaseAddress address, Runnable watch) throws SQLException {
        Map<String, String> relations = new TreeMap<>();
        long rows = 0;
        try (Connection connection = new Database(address).open();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(true);
            for (List<String> relation : new Statements(connection, DatabaseChecksums.class)
                    .query("checksum_queries")
                    .texts()) {
                watch.run();
                try (var result = statement.executeQuery(relation.getLast())) {
                    result.next();
                    rows += result.getLong(1);
                    relations.put(relation.getFirst(), result.getLong(1) + " " + result.getString(2));
                }
            }
        }
        return new DatabaseChecksums(relations, rows);
    }

    /** The names of the relations that differ, or that only one of the two has. */
    List<String> findDifferences(DatabaseChecksums other) {
        return Stream.concat(relations.keySet().stream(), other.relations.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(relations.get(name), other.relations.get(name)))
                .toList();
    }
}
