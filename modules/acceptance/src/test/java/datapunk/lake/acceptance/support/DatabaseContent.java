package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.store.transfer.AccountTables;
import datapunk.lake.testkit.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** The content of a lake's database. */
public final class DatabaseContent {
    private static final List<String> TABLES = List.of(
            "block",
            "support",
            "cell_month",
            "pyramid",
            "item",
            "item_day",
            "series",
            "quarantine",
            "reading",
            "pending");
    private static final String GUARDED = """
            select string_agg(name, ' ' order by name collate "C") from (
                select tgrelid::regclass::text as name from pg_trigger
                where tgname in ('fence_write', 'fence_delete') and tgenabled = 'O' and tgparentid = 0
                group by 1 having count(*) = 2) guarded
            """;

    private DatabaseContent() {}

    /**
     * Everything that must be equal when two lakes hold the same data: the number of rows of each table and their hash.
     */
    public static List<String> of(TestDatabase database) {
        String query = TABLES.stream()
                .map(table ->
                        "select '" + table + " ' || count(*) || ' ' || coalesce(md5(string_agg(h, '' order by h)), '')"
                                + " as line from (select md5(to_jsonb(whole)::text) as h from " + table + " whole) x")
                .collect(Collectors.joining(" union all "));
        return database.queryText("select string_agg(line, chr(10) order by line) from (" + query + ") y")
                .lines()
                .toList();
    }

    /** The only value of a query, as a number. */
    public static long number(TestDatabase database, String query) {
        return Long.parseLong(database.queryText(query));
    }

    /** Fails unless each table with a {@code shard_key} has the triggers. */
    public static void assertEveryTableIsGuarded(TestDatabase database) {
        try (Connection connection = database.connect()) {
            assertEquals(
                    AccountTables.list(connection).stream().sorted().toList(),
                    List.of(database.queryText(GUARDED).split(" ")),
                    "A migration that adds a table with a shard_key ends with: select fence_tables();");
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }
}
