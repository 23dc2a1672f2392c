package datapunk.lake.acceptance.e2e;

import datapunk.lake.testkit.TestDatabase;
import java.util.List;
import java.util.stream.Collectors;

/** The content of a lake's database. */
final class DatabaseContent {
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

    private DatabaseContent() {}

    /**
     * Everything that must be equal when two lakes hold the same data: the number of rows of each table and their hash.
     */
    static List<String> of(TestDatabase database) {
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
    static long number(TestDatabase database, String query) {
        return Long.parseLong(database.queryText(query));
    }
}
