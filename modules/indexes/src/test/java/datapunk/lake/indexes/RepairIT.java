package datapunk.lake.indexes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexJob.State;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.testkit.TimeLimit;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Missing, altered and corrupt PostgreSQL indexes are found and repaired. */
@TimeLimit(seconds = 120)
@Tag("integrity")
class RepairIT {
    private final IndexLake lake = IndexLake.shared();
    private final Damage damage = new Damage(lake.database);

    @AfterEach
    void removeFiller() {
        lake.removeFiller();
    }

    private void awaitHealth(Predicate<MonitorApi.PartHealth> condition) {
        lake.until(
                () -> lake.ask(MonitorApi.HEALTH, new MonitorApi.ReadHealth()).parts(),
                parts -> parts.stream()
                        .filter(part -> part.name().equals("indexes"))
                        .anyMatch(condition));
    }

    private void assertFoundAndRepaired(String code, String... indexes) {
        List<Finding> findings = lake.run(Action.CHECK, indexes).findings();
        assertEquals(Stream.of(indexes).map(index -> code + " " + index).toList(), IndexLake.names(findings));
        assertEquals(code, lake.index(indexes[0]).status().name());
        awaitHealth(part -> part.status() == MonitorApi.Status.DEGRADED
                && Stream.of(indexes).anyMatch(part.detail()::contains));
        findings.forEach(lake::fix);
        assertEquals(Status.VALID, lake.index(indexes[0]).status());
        awaitHealth(part -> part.status() == MonitorApi.Status.UP);
        assertEquals(List.of(), lake.check(indexes));
    }

    @Test
    void missingIndexesAreRecreatedWithTheirConstraints() {
        lake.sql(
                "drop index item_file_name, item_geom, live_device_tag",
                "alter table pyramid drop constraint pyramid_pkey",
                "alter table api_key drop constraint api_key_key_hash_key");
        assertFoundAndRepaired(
                "MISSING", "item_file_name", "item_geom", "live_device_tag", "pyramid_pkey", "api_key_key_hash_key");
        assertEquals(
                "UNIQUE (key_hash); PRIMARY KEY (shard_key, level, tile, month, stream)",
                lake.sql("select string_agg(pg_get_constraintdef(oid), '; ' order by conname) from pg_constraint"
                        + " where conname in ('pyramid_pkey', 'api_key_key_hash_key')"));
    }

    @Test
    void indexesWithAnotherDefinitionAreReplaced() {
        lake.sql(
                "drop index item_start; create index item_start on item (t_start)",
                "alter table town_hue drop constraint town_hue_pkey, add primary key (shard_key, town)");
        assertFoundAndRepaired("CHANGED", "item_start", "town_hue_pkey");
    }

    @Test
    void anInvalidIndexIsRebuilt() {
        lake.sql("update pg_index set indisvalid = false where indexrelid = 'item_long'::regclass");
        assertFoundAndRepaired("INVALID", "item_long");
    }

    @Test
    void duplicatesPreventAUniqueIndexWithoutBeingQuotedOrStoppingTheOthers() {
        lake.sql(
                "drop index item_long; alter table town_hue drop constraint town_hue_pkey",
                "insert into town_hue values (999, 'DE', 'Secretville', 1), (999, 'DE', 'Secretville', 2)");
        IndexJob job = lake.awaitEnd(lake.start(Action.REBUILD, "town_hue_pkey", "item_long"));
        assertEquals(State.FAILED, job.state());
        assertTrue(job.error().startsWith("town_hue_pkey: The table has duplicate rows."), job.error());
        assertFalse(job.toString().contains("Secretville"));
        assertEquals(List.of("MISSING town_hue_pkey"), problems(), "no copy is left");
        lake.sql("delete from town_hue where shard_key = 999");
        assertFoundAndRepaired("MISSING", "town_hue_pkey");
    }

    private List<String> problems() {
        return IndexLake.names(lake.overview().findings().stream()
                .filter(finding -> finding.code().severity() == Finding.Severity.PROBLEM)
                .toList());
    }

    @Test
    void indexesOfEveryTypeThatLackRowsAreRebuilt() {
        lake.run(Action.ADD, "import_file_content_hash");
        lake.sql(IndexLake.items(2000), IndexLake.files(2000));
        String[] indexes = {"item_time", "item_geom", "import_file_content_hash"};
        assertEquals(List.of(), lake.check(indexes));
        damage.hideFrom(IndexLake.items(1) + "; " + IndexLake.files(1), indexes);
        assertFoundAndRepaired("CORRUPT", indexes);
        lake.run(Action.DROP, "import_file_content_hash");
    }

    @Test
    void aDamagedFileIsRebuilt() {
        lake.sql(IndexLake.items(2000));
        String[] count = {"set enable_seqscan = off", "select count(*) from item where shard_key = 999"};
        damage.overwritePage("item_time", 2);
        assertThrows(IllegalStateException.class, () -> lake.sql(count));
        assertFoundAndRepaired("CORRUPT", "item_time");
        assertEquals("2000", lake.sql(count));
    }

    @Test
    void aDamagedFirstPageIsNotBlamedOnTheOtherIndexesOfItsTable() {
        lake.sql("create index by_field on quarantine using hash (field)");
        damage.overwritePage("quarantine_pkey", 0);
        assertEquals(
                List.of("CORRUPT quarantine_pkey", "UNVERIFIED by_field"), lake.check("quarantine_pkey", "by_field"));
        assertFoundAndRepaired("CORRUPT", "quarantine_pkey");
        assertEquals(List.of(), lake.check("by_field"));
        lake.run(Action.DROP, "by_field");
    }
}
