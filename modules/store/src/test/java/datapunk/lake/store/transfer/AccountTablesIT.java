package datapunk.lake.store.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Owner;
import datapunk.lake.store.schema.MigratedDatabase;
import datapunk.lake.testkit.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class AccountTablesIT {
    @Test
    void deletesOneAccountFromEveryTableOfTheCatalogue() throws SQLException {
        TestDatabase database = MigratedDatabase.copy();
        database.execute("""
                create table "Added later" (shard_key int, note text);
                create schema elsewhere;
                create table elsewhere.foreign_table (shard_key int);
                insert into account (shard_key, name) values (2, 'Anna'), (3, 'Ben');
                insert into generation values (2, 7), (3, 8);
                insert into "Added later" values (2, 'a'), (2, 'b'), (3, 'c');
                """);

        try (Connection connection = database.connect()) {
            List<String> tables = AccountTables.list(connection);
            assertTrue(tables.containsAll(List.of("block", "item", "session", "\"Added later\"")), tables::toString);
            for (String other : List.of("account", "locality", "fix", "elsewhere.foreign_table")) {
                assertFalse(tables.contains(other), other);
            }
            assertEquals(3, AccountTables.deleteRows(connection, new Owner(2)));
            assertEquals(0, AccountTables.deleteRows(connection, new Owner(2)));
        }

        assertEquals("c", database.queryText("select string_agg(note, ',') from \"Added later\""));
        assertEquals("8", database.queryText("select sum(gen) from generation"));
        assertEquals("2", database.queryText("select count(*) from account"));
    }
}
