package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import datapunk.lake.testkit.TileReader;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every answer about fixes equals a plain count over the same data, also while some fixes are pending. */
@Tag("integrity")
class QuestionHandlerIT {
    private static final Owner OWNER = KnownLake.OWNER;
    private static final long DAY = Fix.DAY;
    private static final Period ALWAYS = Period.ALWAYS;
    private static KnownLake lake;
    private static List<Fix> shown;

    @BeforeAll
    static void fill() throws SQLException {
        lake = new KnownLake();
        var life = new SeededFixes(42, 6_000);
        shown = life.shown();
        List<Fix> stated = life.stated();
        lake.load(OWNER, "one", stated.subList(0, 3_000), List.of());
        lake.load(OWNER, "two", stated.subList(2_500, 4_500), List.of());
        lake.updateIndex(OWNER);
        lake.load(OWNER, "three", stated.subList(4_000, stated.size()), List.of());
        lake.load(new Owner(2), "other", new SeededFixes(43, 300).stated(), List.of());
        assertTrue(lake.number("select count(*) from pending where shard_key = 1") > 0);
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static List<Fix> expected(Optional<Area> area, Period period) {
        return shown.stream().filter(PlainSearch.in(area, period)).toList();
    }

    private static void assertSame(Fix fix, JsonArray row) {
        assertEquals(fix.time(), row.getLong(0));
        assertEquals(fix.lon() / 1e7, row.getDouble(1));
        assertEquals(fix.lat() / 1e7, row.getDouble(2));
        assertEquals(fix.measurements().accuracy() / 1e3, row.getDouble(3));
        if (fix.measurements().altitude() == Fix.ScaledMeasurements.NONE) {
            assertNull(row.getValue(4));
        } else {
            assertEquals(fix.measurements().altitude() / 1e3, row.getDouble(4));
        }
        assertEquals(fix.device() == 0 ? null : String.format("%016x", fix.device()), row.getString(8));
        assertEquals(fix.feed().name(), row.getString(9));
    }

    private static void assertSame(List<Fix> fixes, JsonArray rows) {
        assertEquals(fixes.size(), rows.size());
        for (int i = 0; i < fixes.size(); i++) {
            assertSame(fixes.get(i), rows.getJsonArray(i));
        }
    }

    @ParameterizedTest
    @MethodSource("datapunk.lake.store.query.PlainSearch#areasAndPeriods")
    void pointsInsideAreReturnedInOrderOfTime(Optional<Area> area, Period period) {
        JsonObject answer =
                lake.json(new Question.Points(OWNER, area, period, Optional.empty(), 50_000, Optional.empty()));
        assertSame(expected(area, period), answer.getJsonArray("rows"));
        assertNull(answer.getValue("next"));
    }

    @ParameterizedTest
    @MethodSource("datapunk.lake.store.query.PlainSearch#areas")
    void allPagesTogetherHoldEveryPointOnce(Optional<Area> area) {
        Period period = PlainSearch.periods().get(3);
        var rows = new JsonArray();
        Optional<String> after = Optional.empty();
        do {
            JsonObject page = lake.json(new Question.Points(OWNER, area, period, Optional.empty(), 701, after));
            page.getJsonArray("rows").forEach(rows::add);
            after = Optional.ofNullable(page.getString("next"));
            assertTrue(after.isEmpty() || page.getJsonArray("rows").size() == 701);
        } while (after.isPresent());
        assertSame(expected(area, period), rows);
    }

    @Test
    void pointsCanBeLimitedToOneDevice() {
        List<Fix> fixes = shown.stream().filter(f -> f.device() == -2).toList();
        JsonObject answer = lake.json(new Question.Points(
                OWNER, Optional.empty(), ALWAYS, Optional.of("fffffffffffffffe"), 50_000, Optional.empty()));
        assertSame(fixes, answer.getJsonArray("rows"));
    }

    @ParameterizedTest
    @MethodSource("datapunk.lake.store.query.PlainSearch#areasAndPeriods")
    void daysCountTheFixesInside(Optional<Area> area, Period period) {
        Map<String, Long> expected = expected(area, period).stream()
                .collect(Collectors.groupingBy(
                        f -> LocalDate.ofEpochDay(f.day()).toString(), TreeMap::new, Collectors.counting()));
        var days = new TreeMap<String, Long>();
        JsonArray answer = lake.json(new Question.Days(OWNER, area, period)).getJsonArray("days");
        for (int i = 0; i < answer.size(); i++) {
            JsonObject day = answer.getJsonObject(i);
            days.put(day.getString("day"), day.getLong("count"));
            assertTrue(day.getString("country").startsWith("Country "));
            assertTrue(day.getString("town").startsWith("Town "));
        }
        assertEquals(expected, days);
    }

    @ParameterizedTest
    @MethodSource("datapunk.lake.store.query.PlainSearch#periods")
    void histogramsCountFixesByMonthAndByDay(Period period) {
        for (boolean byDay : new boolean[] {false, true}) {
            Map<String, Long> expected = expected(Optional.empty(), period).stream()
                    .collect(Collectors.groupingBy(
                            f -> {
                                LocalDate day = LocalDate.ofEpochDay(f.day());
                                return (byDay ? day : day.withDayOfMonth(1)).toString();
                            },
                            TreeMap::new,
                            Collectors.counting()));
            var bins = new TreeMap<String, Long>();
            JsonArray answer =
                    lake.json(new Question.Histogram(OWNER, byDay, period)).getJsonArray("bins");
            for (int i = 0; i < answer.size(); i++) {
                bins.put(
                        answer.getJsonObject(i).getString("start"),
                        answer.getJsonObject(i).getLong("count"));
            }
            assertEquals(expected, bins);
        }
    }

    @ParameterizedTest
    @MethodSource("datapunk.lake.store.query.PlainSearch#periods")
    void noFixIsNearerThanThoseReturned(Period period) {
        double[][] from = {{13.405, 52.52}, {179.99, -16.55}, {-179.999, -16.5}, {-30, 10}, {100, 89.9}, {13.3, 52.55}};
        for (double[] spot : from) {
            for (int limit : new int[] {1, 25}) {
                List<Double> expected = expected(Optional.empty(), period).stream()
                        .map(f -> Geodesy.distanceMetres(spot[0], spot[1], f.lon() / 1e7, f.lat() / 1e7))
                        .sorted()
                        .limit(limit)
                        .map(d -> Math.round(d * 1000) / 1e3)
                        .toList();
                JsonObject answer = lake.json(new Question.Nearest(OWNER, spot[0], spot[1], limit, period));
                JsonArray rows = answer.getJsonArray("rows");
                assertEquals("distance", answer.getJsonArray("columns").getString(10));
                assertEquals(
                        expected,
                        IntStream.range(0, rows.size())
                                .mapToObj(i -> rows.getJsonArray(i).getDouble(10))
                                .toList());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("datapunk.lake.store.query.PlainSearch#periods")
    void tilesCountEveryFixOnceAtEveryZoom(Period period) throws IOException {
        List<Fix> inside = expected(Optional.empty(), period);
        double[][] spots = {{13.405, 52.52}, {13.4501, 52.47}, {179.9999, -16.5}, {-179.9999, -16.6}, {20, 88.5}};
        for (int z = 0; z <= 16; z++) {
            Set<Long> tiles = new HashSet<>();
            for (double[] spot : spots) {
                tiles.add(ZOrder.parent(ZOrder.code(ZOrder.x(spot[0]), ZOrder.y(spot[1])), z));
            }
            tiles.addAll(tiles.stream().map(t -> t ^ 1).toList());
            for (long tile : tiles) {
                if (z > 0 || tile == 0) {
                    assertTile(inside, period, z, tile);
                }
            }
        }
    }

    private static void assertTile(List<Fix> inside, Period period, int z, long tile) throws IOException {
        Answer answer = lake.ask(new Question.Tile(OWNER, z, ZOrder.column(tile), ZOrder.row(tile), period));
        TileReader.Layer layer = TileReader.read(answer.body().copy());
        int bits = z >= 15 ? 6 : 8;
        var cells = new TreeMap<Long, Long>();
        for (TileReader.Cell cell : layer.cells()) {
            long code = ZOrder.code(cell.x() >> 12 - bits, cell.y() >> 12 - bits);
            cells.merge(tile << 2 * bits | code, cell.n(), Long::sum);
        }
        Map<Long, Long> expected = inside.stream()
                .map(f -> ZOrder.parent(ZOrder.codeOf(f.lon(), f.lat()), z + bits))
                .filter(c -> c >> 2 * bits == tile)
                .collect(Collectors.groupingBy(c -> c, TreeMap::new, Collectors.counting()));
        assertEquals(expected, cells, () -> "z " + z + " tile " + tile);
    }

    @Test
    void tilesOfFewDaysAtHighZoomStateTheFirstTime() throws IOException {
        Period period = new Period(SeededFixes.START + 10 * DAY, SeededFixes.START + 15 * DAY);
        long tile = ZOrder.parent(ZOrder.code(ZOrder.x(13.405), ZOrder.y(52.52)), 14);
        Answer answer = lake.ask(new Question.Tile(OWNER, 14, ZOrder.column(tile), ZOrder.row(tile), period));
        List<TileReader.Cell> cells = TileReader.read(answer.body().copy()).cells();
        assertFalse(cells.isEmpty());
        for (TileReader.Cell cell : cells) {
            assertTrue(period.contains(cell.t() * 1000));
        }
    }

    @Test
    void aDayContainsAllItsFixes() {
        for (int day = 0; day < SeededFixes.DAYS; day += 6) {
            int epochDay = 18_220 + day;
            JsonObject answer = lake.json(new Question.Day(OWNER, epochDay));
            assertEquals(LocalDate.ofEpochDay(epochDay).toString(), answer.getString("day"));
            assertSame(
                    expected(Optional.empty(), Period.days(epochDay, epochDay + 1)),
                    answer.getJsonObject("fixes").getJsonArray("rows"));
        }
    }

    @Test
    void theSummaryCountsEverythingOfOneOwner() throws SQLException {
        Answer answer = lake.ask(new Question.Summary(OWNER));
        JsonObject summary = answer.body().buffer().toJsonObject();
        assertEquals(shown.size(), summary.getLong("fixes"));
        assertEquals(
                shown.getFirst().time(),
                Instant.parse(summary.getString("first")).toEpochMilli());
        assertEquals(
                shown.getLast().time(), Instant.parse(summary.getString("last")).toEpochMilli());
        assertEquals(shown.stream().map(Fix::day).distinct().count(), summary.getLong("days"));
        assertFalse(summary.getBoolean("sample"));
        long sources = 0;
        for (Object source : summary.getJsonArray("sources")) {
            sources += ((JsonObject) source).getLong("fixes");
        }
        assertEquals(shown.size(), sources);
        JsonArray bounds = summary.getJsonArray("bounds");
        assertEquals(-16.7, bounds.getDouble(1), 0.2);
        assertTrue(bounds.getDouble(0) <= -179.99 && bounds.getDouble(2) >= 179.99 && bounds.getDouble(3) > 85);
        long generation = lake.number("select gen from generation where shard_key = 1");
        assertEquals(generation, answer.generation());
        assertEquals(generation, summary.getLong("generation"));
    }

    @Test
    void removedFixesThatAreStillInTheIndexAreNotCounted() throws SQLException, IOException {
        var owner = new Owner(3);
        var life = new SeededFixes(44, 2_000);
        lake.load(owner, "third", life.stated(), List.of());
        lake.updateIndex(owner);
        int day = 18_220 + 50;
        List<Fix> gone = life.shown().stream()
                .filter(f -> f.day() == day && f.feed().equals(SeededFixes.ONE))
                .toList();
        assertFalse(gone.isEmpty());
        lake.remove(owner, "test.one", day, gone);
        long left = life.shown().size() - gone.size();
        assertEquals(left, lake.json(new Question.Summary(owner)).getLong("fixes"));
        Period all = new Period(SeededFixes.START, SeededFixes.START + SeededFixes.DAYS * DAY);
        for (Period period : List.of(ALWAYS, all)) {
            Answer world = lake.ask(new Question.Tile(owner, 0, 0, 0, period));
            assertEquals(left, TileReader.read(world.body().copy()).fixes());
        }
        for (boolean byDay : new boolean[] {true, false}) {
            JsonArray bins =
                    lake.json(new Question.Histogram(owner, byDay, ALWAYS)).getJsonArray("bins");
            assertEquals(
                    left,
                    bins.stream()
                            .mapToLong(b -> ((JsonObject) b).getLong("count"))
                            .sum());
        }
        long twos = life.shown().stream().filter(f -> f.day() == day).count() - gone.size();
        JsonArray days = lake.json(new Question.Days(owner, PlainSearch.areas().get(2), Period.days(day, day + 1)))
                .getJsonArray("days");
        assertEquals(twos, days.isEmpty() ? 0 : days.getJsonObject(0).getLong("count"));
    }

    @Test
    void devicesAreListed() {
        assertEquals(
                "{\"devices\":[{\"id\":\"00000000000000ff\",\"label\":\"phone\"}]}",
                lake.json(new Question.Devices(OWNER)).encode());
    }

    @Test
    void sourcesSayHowManyFixesTheyStatedAndFromWhenToWhen() {
        var expected = new JsonArray();
        shown.stream()
                .collect(Collectors.groupingBy(
                        f -> f.feed().name(), TreeMap::new, Collectors.summarizingLong(Fix::time)))
                .forEach((feed, times) -> expected.add(new JsonObject()
                        .put("feed", feed)
                        .put("fixes", (int) times.getCount())
                        .put("first", Instant.ofEpochMilli(times.getMin()).toString())
                        .put("last", Instant.ofEpochMilli(times.getMax()).toString())));
        assertEquals(2, expected.size());
        assertEquals(expected, lake.json(new Question.Sources(OWNER)).getJsonArray("sources"));
        assertEquals(
                "{\"sources\":[]}",
                lake.json(new Question.Sources(new Owner(9))).encode());
    }

    @Test
    void anEmptyLakeGivesEmptyAnswers() {
        var nobody = new Owner(9);
        assertEquals(0, lake.json(new Question.Summary(nobody)).getLong("fixes"));
        assertNull(lake.json(new Question.Summary(nobody)).getValue("bounds"));
        assertEquals(
                0, lake.ask(new Question.Tile(nobody, 0, 0, 0, ALWAYS)).body().size());
        assertEquals(
                0,
                lake.json(new Question.Nearest(nobody, 1, 1, 5, ALWAYS))
                        .getJsonArray("rows")
                        .size());
    }

    @Test
    void anInvalidQuestionIsAFaultOfTheUser() {
        var bad = List.of(
                new Question.Tile(OWNER, 17, 0, 0, ALWAYS),
                new Question.Tile(OWNER, 2, 4, 0, ALWAYS),
                new Question.Points(OWNER, Optional.empty(), ALWAYS, Optional.empty(), 0, Optional.empty()),
                new Question.Points(OWNER, Optional.empty(), ALWAYS, Optional.of("x"), 1, Optional.empty()),
                new Question.Points(OWNER, Optional.empty(), ALWAYS, Optional.empty(), 1, Optional.of("x")),
                new Question.Nearest(OWNER, 0, 0, 1_001, ALWAYS));
        for (Question question : bad) {
            var fault =
                    assertThrows(FaultException.class, () -> lake.ask(question)).fault();
            assertEquals(Fault.Category.USER, fault.category(), fault.detail());
        }
    }
}
