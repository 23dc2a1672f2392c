package datapunk.lake.bench.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bench.cache.ReplayRun.Experiment;
import datapunk.lake.simulator.Contender;
import datapunk.lake.simulator.household.Household;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ResultsTest {
    private static final AtomicInteger PROGRESS_LINES = new AtomicInteger();
    private static Results results = new Results(List.of());

    @BeforeAll
    static void replayTwoSmallHouseholds() throws InterruptedException {
        var runner = new ReplayRunner(8 << 20, line -> PROGRESS_LINES.incrementAndGet());
        runner.add(1, new Household(1, 2, 3), true);
        runner.add(2, new Household(2, 2, 3), true);
        results = new Results(runner.run());
    }

    @Test
    void everyReplayIsReportedOnceAndFound() {
        assertEquals(PROGRESS_LINES.get(), results.runs().size());
        assertEquals(List.of(1L, 2L), results.seeds());
        for (Contender contender : Contender.all()) {
            assertEquals(contender.name(), results.report(2, contender).contender());
        }
        assertEquals(0, results.missesRemoved(1, Contender.BASELINE), 1e-9);
        assertEquals(0, results.extraMisses(1, Experiment.PLAIN), 1e-9);
    }

    @Test
    void theJsonContainsEveryFigure() {
        JsonObject json = results.json();
        for (String name : List.of(
                "misses_removed",
                "extra_queries",
                "extra_db_time",
                "misses_removed_moves",
                "extra_queries_moves",
                "auc",
                "first_hour_gain_pp",
                "shuffled_harm_pp",
                "shuffled_off_minutes",
                "granularity_extra_misses")) {
            assertTrue(json.containsKey(name), name);
        }
    }

    @Test
    void tablesNameEveryContender() {
        String table = new ResultTables(results).contenderTable(1);
        assertEquals(Contender.all().size() + 2, table.lines().count());
        Contender.all().forEach(c -> assertTrue(table.contains("| " + c.name() + " |"), c.name()));
        assertEquals(4, new ResultTables(results).seedTable().lines().count());
    }

    @Test
    void theChartIsWellFormed() throws Exception {
        byte[] svg = Chart.svg(results).getBytes(StandardCharsets.UTF_8);
        var document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new ByteArrayInputStream(svg));
        assertEquals("svg", document.getDocumentElement().getTagName());
        assertTrue(document.getElementsByTagName("rect").getLength() >= 8);
    }
}
