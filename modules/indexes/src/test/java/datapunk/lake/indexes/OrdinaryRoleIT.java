package datapunk.lake.indexes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A role that owns the database and has pg_monitor, as in a cluster, but is no superuser. */
@TimeLimit(seconds = 120)
class OrdinaryRoleIT {
    @Test
    void itChecksAndRepairsWithoutExtensionsAndSaysWhatItCannotDo() throws IOException {
        TestDatabase admin = TestServers.database();
        String role = admin.name() + "_owner";
        IndexLake.sql(
                admin,
                "create role %s login password 'secret' in role pg_monitor".formatted(role),
                "alter database %s owner to %s".formatted(admin.name(), role));
        var lake = new IndexLake(new TestDatabase(admin.host(), admin.port(), admin.name(), role, "secret"));
        try {
            assertEquals(List.of("NO_AMCHECK"), lake.check());
            assertEquals(
                    List.of("NO_STATEMENTS", "NO_PGSTATTUPLE", "YOUNG_STATISTICS"),
                    IndexLake.names(lake.run(Action.ADVISE).findings()));

            var damage = new Damage(admin);
            lake.sql(IndexLake.items(2000), IndexLake.files(2000));
            damage.hideFrom(IndexLake.items(1), "item_time", "item_geom");
            damage.overwritePage("import_file_pkey", 2);
            assertEquals(
                    List.of("CORRUPT import_file_pkey", "CORRUPT item_geom", "CORRUPT item_time", "NO_AMCHECK"),
                    lake.check());
            lake.run(Action.REBUILD, "import_file_pkey", "item_geom", "item_time");
            assertEquals(List.of("NO_AMCHECK"), lake.check());

            IndexLake.sql(
                    admin,
                    "create schema lake_diagnostics",
                    "create extension amcheck schema lake_diagnostics",
                    "create extension pgstattuple schema lake_diagnostics",
                    "grant usage on schema lake_diagnostics to " + role);
            assertEquals(List.of("NO_AMCHECK"), lake.check("item_time"), "installed, but not granted");
            IndexLake.sql(admin, "grant execute on all functions in schema lake_diagnostics to " + role);
            assertEquals(List.of(), lake.check("item_time"));
            assertFalse(IndexLake.names(lake.run(Action.ADVISE).findings()).contains("NO_PGSTATTUPLE"));
        } finally {
            lake.close();
        }
    }
}
