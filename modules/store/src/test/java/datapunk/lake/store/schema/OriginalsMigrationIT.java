package datapunk.lake.store.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.pg.Migrations;
import datapunk.lake.testkit.TestServers;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class OriginalsMigrationIT {
    private static final String HASH = "a".repeat(64);

    private static Migrations before(String migration) {
        return new Migrations(Schema.class, Schema.MIGRATIONS.subList(0, Schema.MIGRATIONS.indexOf(migration)));
    }

    @Test
    void uploadsOfTheFirstReleaseAndDeletedOnesGetTheKeyOfTheirAccount() throws SQLException {
        try (var connection = TestServers.database().connect();
                var sql = connection.createStatement()) {
            before("V004_readings").apply(connection);
            sql.execute("""
                    insert into import (shard_key, id, sample, status, given) values (2, gen_random_uuid(), false, 'done',
                        '[{"path": "/data/uploads/%s/a b.zip", "name": "a"}, {"path": "/home/%<s/b", "name": "b"}]')""".formatted(HASH));
            before("V028_originals").apply(connection);
            sql.execute("update import set dropped = array[original_key(given -> 0)]");
            new Migrations(Schema.class, Schema.MIGRATIONS).apply(connection);
            try (var row = sql.executeQuery(
                    "select given -> 0 ->> 'path', original_key(given -> 0), dropped[1], given -> 1 ->> 'path' from import")) {
                row.next();
                assertEquals("/data/uploads/2/" + HASH, row.getString(1));
                assertEquals("2/" + HASH, row.getString(2));
                assertEquals("2/" + HASH, row.getString(3));
                assertEquals("/home/" + HASH + "/b", row.getString(4));
            }
        }
    }

    @Test
    void uploadsWithDeletedDataAreRewrittenUnlessTheUserKeptThem() throws SQLException {
        try (var connection = TestServers.database().connect();
                var sql = connection.createStatement()) {
            before("V117_rewritten_files").apply(connection);
            sql.execute("""
                    insert into correction (shard_key, id, at, value)
                    select 1, gen_random_uuid(), now(), jsonb_build_object(
                        'kind', 'delete', 'start', to_timestamp(n), 'end', to_timestamp(n + 1), 'originals', choice)
                    from (values (1, 'auto'), (2, 'keep')) periods(n, choice);
                    create temp table files as
                    select gen_random_uuid() as id, name, line, periods::int8range[], '1/' || repeat(digit, 64) as key
                    from (values ('1', 'a.zip', 'a.zip!/a.mbox', '{empty}'), ('2', 'f/1.fit', 'f/* (fit)', '{"[1000,2000)"}'),
                                 ('3', 'kept.gpx', 'kept.gpx', '{"[2000,3000)"}'), ('4', 'clean.gpx', 'clean.gpx', '{}'),
                                 ('5', 'kept.eml', 'kept.eml', '{empty}')) f(digit, name, line, periods);
                    insert into import (shard_key, id, sample, status, keep, given)
                    select 1, id, false, 'done', true,
                           jsonb_build_array(jsonb_build_object('path', '/' || key, 'name', name, 'kept', true))
                    from files;
                    insert into reading (shard_key, id, content, format, reader_version, rules_version, deleted, deleted_periods)
                    select 1, id, id, 'any', 1, 1, cardinality(periods), periods from files;
                    insert into import_file (shard_key, import_id, ordinal, content, reading_id, path, format, status)
                    select 1, id, 0, id, id, line, 'any', 'done' from files""");
            new Migrations(Schema.class, Schema.MIGRATIONS).apply(connection);
            try (var row = sql.executeQuery(
                    "select string_agg(name, ' ' order by name) from upload_rewrite join files using (key)")) {
                row.next();
                assertEquals("a.zip f/1.fit", row.getString(1));
            }
        }
    }
}
