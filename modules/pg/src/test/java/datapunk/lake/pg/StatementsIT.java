package datapunk.lake.pg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StatementsIT {
    private final TestDatabase database = TestServers.database();

    @Test
    void bindsNullsOptionalsAndArrays() throws SQLException {
        try (var connection = database.connect()) {
            var statements = Statements.inline(connection);
            var id = new UUID(1, 2);
            var query = statements.query(
                    "select ?::int, ?::uuid, ?, ?, pg_typeof(?), ?",
                    null,
                    Optional.empty(),
                    Optional.of("a\0b"),
                    new int[] {1, 2},
                    new UUID[0],
                    statements.uuids(List.of(id)));
            assertEquals(
                    List.of(Arrays.asList(null, null, "a\ufffdb", "{1,2}", "uuid[]", "{" + id + "}")), query.texts());
        }
    }

    @Test
    void fetchesOnlyAsManyRowsAtOnceAsRequested() throws SQLException {
        try (var connection = database.connect()) {
            connection.setAutoCommit(false);
            var failingAtThird = Statements.inline(connection).query("select 2 / (3 - n) from generate_series(1, 3) n");
            List<Integer> seen = new ArrayList<>();
            assertThrows(SQLException.class, () -> failingAtThird.forEach(2, row -> seen.add(row.getInt(1))));
            assertEquals(List.of(1, 2), seen);
        }
    }
}
