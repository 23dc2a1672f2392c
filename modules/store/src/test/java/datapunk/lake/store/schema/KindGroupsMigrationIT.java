package datapunk.lake.store.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.pg.Migrations;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Keys, consents and choices of schema 107 keep their effect. */
class KindGroupsMigrationIT {
    private static final String STORED = """
            insert into api_key (shard_key, key_hash, name, kinds)
            values (1, 'a', 'a', '{mail,calendar,web}'), (1, 'b', 'b', '{contacts,calendar}'), (1, 'c', 'c', '{money}');
            insert into llm_consent values (1, gen_random_uuid(), '{calendar,places}');
            insert into watched_folder (shard_key, place, path, without)
            values (1, '', 'a', '{app_use,watch}'), (1, '', 'b', '{payment,purchase}'), (1, '', 'c', '{app_use,purchase}');

            create temporary table example as select md5(name)::uuid as id, * from (values
                ('a: Google without web', '{app_use,watch}'::text[], '{app_use}'::text[], '{"purchase": 2}'::jsonb, '{}'::jsonb),
                ('b: Google without money', '{payment,purchase}', '{}', '{"purchase": 2}', '{}'),
                ('c: Amazon without money', '{payment,purchase}', '{purchase}', '{"purchase": 2}', '{"#orders": 2}'),
                ('d: both without money', '{purchase}', '{purchase}', '{"purchase": 3}', '{"#orders": 2}'),
                ('e: both without web', '{app_use}', '{app_use}', '{"purchase": 3, "app_use": 1}', '{"#orders": 2}'),
                ('f: both without either', '{app_use,purchase}', '{app_use,purchase}', '{"purchase": 3}', '{"#orders": 2}')
            ) v(name, chosen, left_out, observations, elements);
            insert into import (shard_key, id, sample, status, given, message, without)
            select 1, id, false, 'done', '[]', name, chosen from example;
            insert into reading (shard_key, id, content, format, complete, message, without, observations, elements)
            select 1, id, id, 'any', true, name, left_out, observations, elements from example;
            insert into import_file (shard_key, import_id, ordinal, content, reading_id, path, format, status, observations, elements)
            select 1, id, 0, id, id, name, 'any', 'done', observations, elements from example;
            """;

    private final TestDatabase database = TestServers.database();

    private String list(String column, String table, String order) {
        return database.queryText(
                "select string_agg(%s::text, ' ' order by %s) from %s".formatted(column, order, table));
    }

    @Test
    void splitsTheCalendarAndLeavesOutTheSamePurchases() throws SQLException {
        try (Connection connection = database.connect()) {
            Schema.requirePostgis(connection);
            new Migrations(Schema.class, Schema.MIGRATIONS.subList(0, 107)).apply(connection);
            database.execute(STORED);
            new Migrations(Schema.class, Schema.MIGRATIONS).apply(connection);
        }

        assertEquals(
                "{mail,appointments,contacts,web} {contacts,appointments} {money}", list("kinds", "api_key", "name"));
        assertEquals("{appointments,contacts,places}", list("kinds", "llm_consent", "shard_key"));
        assertEquals(
                "{app_use,google_purchase,watch} {payment,purchase} {app_use,purchase}",
                list("without", "watched_folder", "path"));
        assertEquals(
                "{app_use,google_purchase,watch} {other_purchase,payment} {payment,purchase} {other_purchase}"
                        + " {app_use,google_purchase} {app_use,purchase}",
                list("without", "import", "message"));
        assertEquals(
                "{google_purchase} {} {purchase} {other_purchase} {app_use,google_purchase} {purchase}",
                list("without", "reading", "message"));
        assertEquals("{} {} {} {} {} {}", list("elements", "import_file", "path"));
    }
}
