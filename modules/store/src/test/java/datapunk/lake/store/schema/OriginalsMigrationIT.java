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
}
