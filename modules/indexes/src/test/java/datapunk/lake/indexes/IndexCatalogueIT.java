package datapunk.lake.indexes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.indexes.IndexInfo;
import datapunk.lake.bus.indexes.IndexInfo.Role;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.indexes.catalogue.Expected;
import datapunk.lake.testkit.TimeLimit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The list of indexes agrees with the migrations, and requests that must not run are refused. */
@TimeLimit(seconds = 120)
class IndexCatalogueIT {
    private final IndexLake lake = IndexLake.shared();

    @Test
    void everyIndexOfTheMigrationsHasItsDefinitionAndPurposeInIndexesTxt() {
        List<IndexInfo> indexes = lake.overview().indexes();
        assertEquals(
                List.of(),
                indexes.stream().filter(index -> index.role() == Role.CUSTOM).toList(),
                "add a new index to catalogue/indexes.txt");
        assertEquals(
                "",
                lake.sql("select coalesce(string_agg(indexname, ' '), '') from pg_indexes where schemaname = 'public'"
                        + " and tablename <> all ('{spatial_ref_sys," + String.join(",", Expected.tables()) + "}')"),
                "add the indexes of a new table to catalogue/indexes.txt");
        for (IndexInfo index : indexes) {
            Status expected = index.role() == Role.OPTIONAL ? Status.AVAILABLE : Status.VALID;
            assertEquals(index.name().equals("vector") ? Status.INACTIVE : expected, index.status(), index::toString);
            assertTrue(index.purpose().matches("[A-Z].+\\."), index::toString);
        }
    }

    @Test
    void anIntactLakePassesTheWholeCheckBeforeAndAfterARebuildOfEverything() {
        assertEquals(List.of(), lake.check());
        String constraints = "select string_agg(conname || pg_get_constraintdef(oid), ',' order by conname)"
                + " from pg_constraint where connamespace = 'public'::regnamespace";
        String before = lake.sql(constraints);
        long required = lake.overview().indexes().stream()
                .filter(index -> index.role() == Role.REQUIRED)
                .count();
        assertEquals(required - 1, lake.run(Action.REBUILD).changes().size(), "all but provenance");
        assertEquals(before, lake.sql(constraints));
        assertEquals(List.of(), lake.check());
    }

    @Test
    void sizesAreThoseOfPostgres() {
        assertEquals(
                lake.sql("select pg_relation_size('pyramid_pkey')"),
                String.valueOf(lake.index("pyramid_pkey").figures().bytes()));
        assertTrue(lake.index("map").figures().bytes() > 0);
    }

    @Test
    void requiredIndexesCannotBeDropped() {
        for (String name : List.of("item_time", "block_pkey", "map", "provenance", "text", "vector")) {
            assertEquals("index-required", lake.refusal(Action.DROP, name).code());
        }
        lake.run(Action.ADD, "stay_place");
        assertEquals(
                "index-required",
                lake.refusal(Action.DROP, "stay_place", "item_time").code());
        assertEquals(Status.VALID, lake.index("stay_place").status(), "nothing of a refused request is done");
        lake.run(Action.DROP, "stay_place");
    }

    @Test
    void wrongRequestsSayWhatIsWrong() {
        assertTrue(lake.refusal(Action.REBUILD, "x; drop table item").detail().contains("\"x; drop table item\""));
        assertEquals(
                "index-unknown",
                lake.refusal(Action.DROP, "spatial_ref_sys_pkey").code());
        assertTrue(lake.refusal(Action.ADD).detail().contains("import_file_content_hash, stay_place"));
        assertTrue(lake.refusal(Action.ADD, "item_time").detail().contains("already exists"));
        assertTrue(lake.refusal(Action.REBUILD, "stay_place").detail().contains("Add it first"));
        assertTrue(lake.refusal(Action.REBUILD, "provenance").detail().contains("restore a backup"));
    }

    @Test
    void aCustomIndexWithAnAwkwardNameIsListedCheckedRebuiltAndDropped() {
        String name = "My \"index\"? USING %s";
        lake.sql("create index \"My \"\"index\"\"? USING %s\" on item using hash ((attributes ? 'a'))");
        assertEquals(Role.CUSTOM, lake.index(name).role());
        assertEquals("hash", lake.index(name).type());
        assertEquals(List.of(), lake.check(name));
        lake.run(Action.REBUILD, name);
        lake.run(Action.DROP, name);
        assertEquals("index-unknown", lake.refusal(Action.CHECK, name).code());
    }
}
