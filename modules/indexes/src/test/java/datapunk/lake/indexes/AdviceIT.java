package datapunk.lake.indexes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.testkit.TimeLimit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Slow lookups and unused and bloated indexes are found, and following the advice resolves them. */
@TimeLimit(seconds = 120)
class AdviceIT {
    private final IndexLake lake = IndexLake.shared();

    @AfterEach
    void reset() {
        lake.ahead = Duration.ZERO;
        lake.removeFiller();
    }

    /** The plan of one of the store's own queries. */
    private String plan(String query, String types, String values) {
        return lake.sql(
                "prepare query (" + types + ") as " + Sql.of(LakeSnapshot.class, query),
                "explain (format json) execute query (" + values + ")");
    }

    @Test
    void optionalIndexesAreAdvisedForLargeTablesAndUsedByTheStoresQueries() {
        assertEquals(List.of(), lake.advice("import_file_content_hash|stay_place"));
        lake.sql(IndexLake.files(21_000), """
                insert into stay select 999, to_timestamp(n * 600), to_timestamp(n * 600 + 1), n, n, 1, '{}', false
                from generate_series(1, 21000) n""", "analyze import_file, stay");
        List<Finding> advice = lake.advice("import_file_content_hash|stay_place");
        assertEquals(
                List.of("SLOW_LOOKUP import_file_content_hash", "SLOW_LOOKUP stay_place"), IndexLake.names(advice));
        assertTrue(advice.getFirst().figures().getOrDefault("rows", 0L) >= 20_999, advice::toString);
        advice.forEach(lake::fix);
        assertEquals(List.of(), lake.advice("import_file_content_hash|stay_place"));
        assertEquals("hash", lake.index("import_file_content_hash").type());
        assertTrue(plan("entry_files", "int, uuid, timestamptz", "999, gen_random_uuid(), now()")
                .contains("import_file_content_hash"));
        assertTrue(plan("visits", "int, int, int", "999, 5, 5").contains("stay_place"));
        lake.run(Action.DROP, "import_file_content_hash", "stay_place");
        assertEquals(Status.AVAILABLE, lake.index("stay_place").status());
    }

    @Test
    void aMissingIndexIsReportedWithTheCostOfALookup() {
        lake.sql(IndexLake.items(2000), "drop index item_time");
        Finding missing = lake.advice("item_time").getFirst();
        assertEquals(List.of("MISSING item_time"), IndexLake.names(List.of(missing)));
        assertTrue(missing.figures().getOrDefault("rows", 0L) > 1800, missing::toString);
        lake.fix(missing);
        assertEquals(List.of(), lake.advice("item_time"));
    }

    @Test
    void anIndexIsUnusedOnlyAfterAWeekInWhichItsTableWasRead() {
        lake.sql("create index by_device on filling using hash (device); create index by_end on filling (t_end)");
        lake.sql("select pg_stat_reset()");
        lake.ahead = Duration.ofDays(8);
        assertEquals(List.of(), lake.advice("by_.*|filling_time"), "the table has hardly been read");
        lake.sql(
                "set enable_seqscan = off",
                "do $$ begin for i in 1..1000 loop perform from filling where t_end = now(); end loop; end $$");
        lake.until(() -> lake.index("by_end").figures().scans().orElse(0), scans -> scans >= 1000);
        assertEquals(List.of(), lake.check("by_device"), "a check must not count as use");
        lake.ahead = Duration.ZERO;
        assertEquals(List.of(), lake.advice("by_.*|filling_time"));
        assertTrue(IndexLake.names(lake.overview().findings()).contains("YOUNG_STATISTICS"));

        lake.ahead = Duration.ofDays(8);
        List<Finding> advice = lake.advice("by_.*|filling_time");
        assertEquals(List.of("UNUSED by_device"), IndexLake.names(advice), "neither used nor required ones");
        assertEquals(8, advice.getFirst().figures().get("days"));
        lake.fix(advice.getFirst());
        assertEquals(List.of(), lake.advice("by_.*|filling_time"));
        lake.run(Action.DROP, "by_end");
    }

    @Test
    void anOptionalIndexGetsAWeekFromWhenItWasAdded() {
        lake.ahead = Duration.ofDays(30);
        lake.run(Action.ADD, "import_file_content_hash");
        lake.sql("do $$ begin for i in 1..1000 loop perform from import_file; end loop; end $$");
        String scans = "select seq_scan + idx_scan >= 1000 from pg_stat_user_tables where relname = 'import_file'";
        lake.until(() -> lake.sql(scans), "t"::equals);
        assertEquals(List.of(), lake.advice("import_file_content_hash"));
        lake.ahead = Duration.ofDays(38);
        List<Finding> advice = lake.advice("import_file_content_hash");
        assertEquals(List.of("UNUSED import_file_content_hash"), IndexLake.names(advice));
        lake.fix(advice.getFirst());
    }

    @Test
    void aBloatedIndexShrinksByAboutWhatWasPredicted() {
        lake.sql("""
                insert into outlier (shard_key, t_start, t_end, lon, lat, fixes, reason)
                select 999, to_timestamp(n), to_timestamp(n), 0, 0, n, '' from generate_series(1, 60000) n""", "analyze outlier");
        assertEquals(0, lake.index("outlier_time").figures().bloat().orElseThrow(), 0.1);
        lake.sql("delete from outlier where fixes % 10 <> 0 and shard_key = 999");
        // VACUUM keeps rows that a running statement of the lake might still see.
        lake.until(
                () -> lake.sql("vacuum analyze outlier") + lake.advice("outlier_time"),
                advice -> advice.contains("outlier_time"));
        assertEquals(0.9, lake.index("outlier_time").figures().bloat().orElseThrow(), 0.05);
        Finding bloated = lake.advice("outlier_time").getFirst();
        IndexJob.Resized change = lake.fix(bloated).changes().getFirst();
        assertEquals(
                (double) (change.bytesBefore() - change.bytesAfter()),
                (double) bloated.figures().getOrDefault("wasted_bytes", 0L),
                0.05 * (double) change.bytesBefore());
        assertEquals(List.of(), lake.advice("outlier_time"));
    }

    @Test
    void slowStatementsAreGroupedWithoutTheirText() {
        Assumptions.assumeTrue(lake.sql("show shared_preload_libraries").contains("pg_stat_statements"));
        lake.run(Action.ADVISE);
        lake.sql(
                "select lake_diagnostics.pg_stat_statements_reset(0, oid, 0) from pg_database"
                        + " where datname = current_database()",
                "set pg_stat_statements.track_utility = on",
                "do $$ begin perform pg_sleep(0.1) from lake where 'zygomycosis' <> 'from webhook'; end $$",
                "select pg_sleep(0.1) as zygomycosis from lake");
        assertEquals(
                "2",
                lake.sql("select count(*) from lake_diagnostics.pg_stat_statements where query ~ 'zygomyc'"
                        + " and dbid = (select oid from pg_database where datname = current_database())"));
        IndexJob.Result result = lake.run(Action.ADVISE);
        IndexJob.StatementGroup group = result.statements().stream()
                .filter(one -> one.command().equals("select") && one.tables().equals(List.of("lake")))
                .findFirst()
                .orElseThrow();
        assertTrue(group.calls() >= 2 && group.millis() >= 200, group::toString);
        assertFalse(result.toString().contains("zygomycosis"));
    }
}
