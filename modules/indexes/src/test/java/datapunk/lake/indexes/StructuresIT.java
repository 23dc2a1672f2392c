package datapunk.lake.indexes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchRequest.Filters;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchRequest.Page;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.store.index.IndexRebuild;
import datapunk.lake.testkit.TimeLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damage to the map index, the provenance bitmaps and the search indexes is found, and repaired where possible. */
@TimeLimit(seconds = 120)
@Tag("integrity")
class StructuresIT {
    private static final String MAP = """
            select (select md5(string_agg(c::text, '' order by c::text)) from cell_month c)
                || (select md5(string_agg(p::text, '' order by p::text)) from pyramid p)""";

    private final IndexLake lake = IndexLake.shared();

    private Finding onlyFinding(String index) {
        List<Finding> findings = lake.run(Action.CHECK, index).findings();
        assertEquals(1, findings.size(), findings::toString);
        return findings.getFirst();
    }

    @Test
    void aDamagedMapIndexIsRestoredExactlyWithItsTowns() {
        String intact = lake.sql(MAP);
        Map<String, String> damages = Map.of(
                "delete from cell_month", "Points stored: 4,000; in cell_month and pending: 0.",
                "update cell_month set at[1] = at[1] # 32 where month = 2020 * 12", "Months with wrong cells: 1.",
                "update pyramid set tile = tile + 1 where level = 8 and month = 0", "wrong counts: 8.",
                "update pyramid set cells = '\\xff' where level = 8 and month = 0", "Unreadable rows: 1.");
        damages.forEach((damage, expected) -> {
            lake.sql(damage);
            Finding finding = onlyFinding("map");
            assertTrue(finding.detail().contains(expected), finding::toString);
            lake.fix(finding);
            assertEquals(intact, lake.sql(MAP), damage);
            assertEquals(List.of(), lake.check("map"));
        });
    }

    @Test
    void aRebuildOfTheMapInvalidatesCachedResults() throws InterruptedException {
        BlockingQueue<Change> changes = new LinkedBlockingQueue<>();
        Runnable unsubscribe = lake.bus.subscribe(StoreApi.CHANGED, changes::add);
        lake.run(Action.REBUILD, "map");
        assertTrue(changes.take().isEverything());
        unsubscribe.run();
    }

    @Test
    void pendingPointsAreABacklogAndNoDamage() throws SQLException {
        byte[] tile = tile();
        try (var connections = new Database(DatabaseAddress.parse(lake.database.url())).writers(1);
                Connection connection = connections.open()) {
            // Holding the consumer's lock in the session keeps the points pending.
            try (Statement statement = connection.createStatement()) {
                statement.execute(
                        "select pg_advisory_lock(%d, %d)".formatted(lake.owner.shard(), ("map".hashCode() & ~7) | 2));
            }
            connection.commit();
            IndexRebuild.run(connections, lake.owner.shard());
            assertEquals(4000, lake.index("map").figures().backlog());
            assertEquals(List.of(), lake.check("map"));
            assertEquals(Arrays.toString(tile), Arrays.toString(tile()));
        }
        lake.run(Action.REBUILD, "map");
        assertEquals(0, lake.index("map").figures().backlog());
    }

    private byte[] tile() {
        return lake.ask(StoreApi.ANSWER, new Question.Tile(lake.owner, 4, 8, 5, Period.ALWAYS))
                .body()
                .copy();
    }

    @Test
    void aFlippedProvenanceBitIsReportedAsDamagedData() {
        String flip = """
                update support set members = set_bit(members, 0, 1 - get_bit(members, 0))
                where members is not null and day = (select min(day) from support where members is not null)""";
        lake.sql(flip);
        Finding finding = onlyFinding("provenance");
        assertEquals(Finding.Code.DATA_DAMAGED, finding.code());
        assertEquals("Bitmaps that do not fit their day: 1. Records without a source: 0.", finding.detail());
        assertEquals(Optional.empty(), finding.fix());
        lake.sql(flip, "update support set day = -day where day = 18262");
        assertTrue(onlyFinding("provenance").detail().endsWith("Records without a source: 48."));
        lake.sql("update support set day = -day where day = -18262");
        assertEquals(List.of(), lake.check("provenance"));
    }

    @Test
    void aDamagedTextIndexIsRebuilt() throws IOException {
        assertEquals(1, found("tulips"));
        lake.until(() -> lake.index("text").figures().backlog(), backlog -> backlog == 0);
        assertTrue(lake.index("text").figures().scans().orElse(0) > 0);
        Path folder = lake.data.resolve("search/" + lake.owner.shard());
        try (var files = Files.newDirectoryStream(folder, "*.cfs");
                var file = FileChannel.open(files.iterator().next(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4, 5, 6, 7, 8}), file.size() / 2);
        }
        Finding finding = onlyFinding("text");
        assertEquals(Finding.Code.CORRUPT, finding.code());
        lake.fix(finding);
        assertEquals(List.of(), lake.check("text"));
        assertEquals(1, found("tulips"));
        assertFalse(Files.exists(Path.of(folder + ".new")));
    }

    @Test
    void searchesAreCompleteThroughoutARebuildOfTheTextIndex() {
        assertEquals(1, found("tulips"));
        IndexJob ended = lake.await(lake.start(Action.REBUILD, "text"), job -> {
            assertEquals(1, found("tulips"));
            return job.state() != IndexJob.State.RUNNING;
        });
        assertEquals(IndexJob.State.DONE, ended.state(), ended.error());
    }

    private long found(String word) {
        var request = new SearchRequest(
                lake.owner,
                Set.of(KindGroup.values()),
                word,
                Optional.empty(),
                Optional.of(Mode.WORDS),
                false,
                Filters.NONE,
                new Page(Sort.RELEVANCE, 10, Optional.empty()),
                ZoneOffset.UTC,
                false);
        return lake.ask(SearchApi.SEARCH, request).counts().total();
    }

    @Test
    void embeddingsThatNoProcessWouldLoadAreRecovered() {
        lake.sql("insert into embedding values (" + lake.owner.shard() + ", 1, 'model', 1000000, '\\x01')");
        Finding finding = onlyFinding("vector");
        assertEquals("Embeddings that cannot be used: 1.", finding.detail());
        lake.fix(finding);
        assertEquals(List.of(), lake.check("vector"));
    }
}
