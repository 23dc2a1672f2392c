package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.store.block.CrowdedDay;
import datapunk.lake.store.rollup.Rollup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Days whose hours have several rows give the same results as a plain list of their records. */
@Tag("integrity")
class DenseDayQueriesIT {
    private static final Owner OWNER = new Owner(92);
    private static final List<Fix> EARLIER = CrowdedDay.fixes(new Random(1), "a", 150);
    private static final List<Fix> ALL = new ArrayList<>(EARLIER);

    private static KnownLake lake;
    private static long between;

    @BeforeAll
    static void load() throws SQLException {
        lake = new KnownLake();
        load("earlier", EARLIER);
        between = lake.number("select (extract(epoch from clock_timestamp()) * 1000)::bigint + 1");
        for (String feed : List.of("a", "b")) {
            List<Fix> later = CrowdedDay.fixes(new Random(feed.hashCode()), feed, 150);
            load(feed, later);
            ALL.addAll(later);
        }
        lake.updateIndex(OWNER);
    }

    private static void load(String name, List<Fix> fixes) throws SQLException {
        UUID id = lake.load(OWNER, name, fixes);
        lake.writer.close(new CloseImport(OWNER, id, Ledger.Status.DONE, Optional.empty()));
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static List<Long> timesOfKeys(List<Fix> fixes, Period period) {
        return fixes.stream()
                .filter(fix -> period.contains(fix.time()))
                .map(fix -> List.<Object>of(fix.time(), fix.lon(), fix.feed()))
                .distinct()
                .map(key -> (Long) key.getFirst())
                .sorted()
                .toList();
    }

    private static List<Long> timesOfPages(Period period, Optional<Long> asOf) {
        List<Long> times = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            JsonObject page =
                    lake.json(new Question.Points(OWNER, Optional.empty(), period, Optional.empty(), 70, after, asOf));
            page.getJsonArray("rows").forEach(row -> times.add(((JsonArray) row).getLong(0)));
            after = Optional.ofNullable(page.getString("next"));
        } while (after.isPresent());
        return times;
    }

    @Test
    void pagesHaveEveryPointOnceAndInOrder() {
        for (Period period :
                List.of(Period.ALWAYS, new Period(CrowdedDay.START + 1_500_000, CrowdedDay.START + 5_400_000))) {
            assertEquals(timesOfKeys(ALL, period), timesOfPages(period, Optional.empty()));
            assertEquals(timesOfKeys(EARLIER, period), timesOfPages(period, Optional.of(between)));
            JsonObject nearest = lake.json(new Question.Nearest(OWNER, 13.4, 52.5, 1000, period));
            assertEquals(
                    timesOfKeys(ALL, period).size(),
                    nearest.getJsonArray("rows").size());
        }
    }

    @Test
    void measurementsThatAreSummedUpInPiecesCountOnce() throws SQLException {
        var owner = new Owner(93);
        int n = Rollup.MEASUREMENTS_AT_ONCE + 30_000;
        lake.load(
                owner,
                "pulse",
                IntStream.range(0, n)
                        .mapToObj(i -> new Measurement(
                                Feed.measured("test"), ObservationKind.HEART_RATE, CrowdedDay.START + i, 0, i, 0, 0))
                        .toList());
        var day = Period.days(18_000, 18_001);
        var sums = new Question.Series(owner, ObservationKind.HEART_RATE, day, Question.Series.Step.QUARTER, "UTC");
        String expected = JsonArray.of(JsonArray.of(CrowdedDay.START, n, n * (n - 1L) / 2, 0, n - 1))
                .encode();
        assertEquals(expected, rows(sums).encode());
        lake.updateIndex(owner);
        assertEquals(expected, rows(sums).encode());

        var period = new Period(CrowdedDay.START + 19_990, CrowdedDay.START + 20_010);
        assertEquals(
                20,
                rows(new Question.Series(owner, ObservationKind.HEART_RATE, period, Question.Series.Step.NONE, "UTC"))
                        .size());
    }

    private static JsonArray rows(Question.Series question) {
        return lake.json(question).getJsonArray("sources").getJsonObject(0).getJsonArray("rows");
    }
}
