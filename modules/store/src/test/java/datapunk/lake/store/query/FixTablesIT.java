package datapunk.lake.store.query;

import static datapunk.lake.store.query.KnownLake.OWNER;
import static datapunk.lake.store.query.KnownLake.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.FixesByFeed;
import datapunk.lake.bus.store.StoreApi.ReadFixes;
import datapunk.lake.model.Fix;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import io.vertx.core.Future;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A module that computes gets fixes as tables over the bus, not as text that it would have to parse. */
@Tag("integrity")
class FixTablesIT {
    private static final int FIRST = (int) (SeededFixes.START / Fix.DAY);
    private static List<Fix> shown;
    private static KnownLake lake;
    private static StoreModule store;
    private static Bus bus;

    @BeforeAll
    static void fill() throws SQLException {
        lake = new KnownLake();
        var life = new SeededFixes(44, 3_000);
        shown = life.shown();
        lake.load(OWNER, "one", life.stated().subList(0, 2_000), List.of());
        lake.updateIndex(OWNER);
        lake.load(OWNER, "two", life.stated().subList(1_500, life.stated().size()), List.of());
        bus = Bus.of(lake.vertx);
        bus.answer(MonitorApi.REPORT, report -> Future.succeededFuture(Done.DONE));
        store = new StoreModule(lake.vertx, bus, new StoreConfig(lake.url, 2, true, StoreConfig.LocalFiles.NONE));
        await(store.start());
    }

    @AfterAll
    static void close() {
        await(store.stop());
        lake.close();
    }

    private static FixesByFeed read(int first, int end) {
        return await(bus.ask(StoreApi.READ_FIXES, new ReadFixes(OWNER, first, end)));
    }

    private static List<List<Object>> rows(List<FixTable> days) {
        var rows = new ArrayList<List<Object>>();
        for (FixTable day : days) {
            for (int row = 0; row < day.size(); row++) {
                rows.add(List.of(day.time(row), day.lon(row), day.lat(row), day.devices()[row]));
            }
        }
        return rows;
    }

    @Test
    void everyFixOfTheDaysIsThereOnceInOrderOfTimeByFeed() throws SQLException {
        FixesByFeed answer = read(FIRST + 20, FIRST + 51);
        Map<String, List<List<Object>>> expected = shown.stream()
                .filter(fix -> fix.day() >= FIRST + 20 && fix.day() < FIRST + 51)
                .collect(Collectors.groupingBy(
                        fix -> fix.feed().name(),
                        TreeMap::new,
                        Collectors.mapping(
                                fix -> List.<Object>of(fix.time(), fix.lon(), fix.lat(), fix.device()),
                                Collectors.toList())));
        var actual = new TreeMap<String, List<List<Object>>>();
        answer.days().forEach((feed, days) -> actual.put(feed, rows(days)));
        assertEquals(expected, actual);
        assertTrue(expected.size() == 2 && expected.get("test.one").size() > 300);
        assertEquals(lake.number("select gen from generation where shard_key = 1"), answer.generation());
    }

    @Test
    void daysWithoutFixesHaveNoTables() {
        assertTrue(read(0, 31).days().isEmpty());
        assertTrue(read(FIRST, FIRST).days().isEmpty());
    }

    @Test
    void moreThanAMonthAtATimeIsRefused() {
        var refused = assertThrows(FaultException.class, () -> read(FIRST, FIRST + 32));
        assertEquals("too-many-days", refused.fault().code());
    }
}
