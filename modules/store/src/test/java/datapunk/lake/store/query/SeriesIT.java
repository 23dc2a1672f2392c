package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.Question.Series.Step;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.store.query.vitals.VitalAnswers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sums of measurements equal a plain sum over them, whatever the rollups know already. */
@Tag("integrity")
class SeriesIT {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    /** Two days before the clocks change. */
    private static final int FIRST_DAY = (int) LocalDate.parse("2024-03-29").toEpochDay();

    private static final Feed WATCH = Feed.measured("test.watch");

    /** Heart rates of five days; the second has one each five seconds, so that it is also summed up by the minute. */
    private static List<Measurement> heartRates(int seed) {
        var random = new Random(seed);
        List<Measurement> list = new ArrayList<>();
        for (int day = 0; day < 5; day++) {
            int n = day == 1 ? 17_280 : 50;
            for (int i = 0; i < n; i++) {
                long time = (FIRST_DAY + day) * Fix.DAY + (n == 50 ? random.nextInt((int) Fix.DAY) : i * 5000L);
                list.add(new Measurement(
                        WATCH, ObservationKind.HEART_RATE, time, 0, 50 + random.nextInt(100) / 2.0, 0, i));
            }
        }
        return list;
    }

    private static List<String> plain(List<Measurement> all, LongUnaryOperator start) {
        var sums = new TreeMap<Long, double[]>();
        var known = new HashSet<String>();
        for (Measurement m : all) {
            if (!known.add(m.time() + " " + m.value())) {
                continue;
            }
            double[] sum = sums.computeIfAbsent(start.applyAsLong(m.time()), s -> new double[] {0, 0, 999, 0});
            sum[0]++;
            sum[1] += m.value();
            sum[2] = Math.min(sum[2], m.value());
            sum[3] = Math.max(sum[3], m.value());
        }
        return sums.entrySet().stream()
                .map(s -> s.getKey() + " " + s.getValue()[0] + " " + s.getValue()[1] + " " + s.getValue()[2] + " "
                        + s.getValue()[3])
                .toList();
    }

    private static long startOfDay(long time) {
        return Instant.ofEpochMilli(time)
                .atZone(BERLIN)
                .toLocalDate()
                .atStartOfDay(BERLIN)
                .toInstant()
                .toEpochMilli();
    }

    private static JsonArray sources(KnownLake lake, Owner owner, Step step) {
        Period period = Period.days(FIRST_DAY - 10, FIRST_DAY + 10);
        JsonObject answer =
                lake.json(new Question.Series(owner, ObservationKind.HEART_RATE, period, step, BERLIN.getId()));
        assertEquals("1/min", answer.getString("unit"));
        return answer.getJsonArray("sources");
    }

    private static List<String> rows(KnownLake lake, Owner owner, Step step) {
        return sources(lake, owner, step).getJsonObject(0).getJsonArray("rows").stream()
                .map(row -> (JsonArray) row)
                .map(row -> row.getLong(0) + " " + row.getDouble(1) + " " + row.getDouble(2) + " " + row.getDouble(3)
                        + " " + row.getDouble(4))
                .toList();
    }

    private static void assertSums(KnownLake lake, Owner owner, List<Measurement> all) {
        assertEquals(plain(all, SeriesIT::startOfDay), rows(lake, owner, Step.DAY));
        assertEquals(plain(all, t -> t / 3_600_000 * 3_600_000), rows(lake, owner, Step.HOUR));
        assertEquals(plain(all, t -> t / 900_000 * 900_000), rows(lake, owner, Step.QUARTER));
        assertEquals(plain(all, t -> t / 60_000 * 60_000), rows(lake, owner, Step.MINUTE));
    }

    @Test
    void sumsAreExactBeforeAndAfterRollupsCatchUpAndAfterLateDataAndUndo() throws SQLException {
        var owner = new Owner(31);
        try (var lake = new KnownLake()) {
            List<Measurement> first = heartRates(1);
            lake.load(owner, "first", first);
            assertSums(lake, owner, first);
            lake.updateIndex(owner);
            assertSums(lake, owner, first);

            List<Measurement> late = heartRates(2).subList(17_200, 17_400);
            UUID undone = lake.load(owner, "late", late);
            List<Measurement> both = new ArrayList<>(first);
            both.addAll(late);
            assertSums(lake, owner, both);
            lake.updateIndex(owner);
            assertSums(lake, owner, both);

            lake.writer.close(new CloseImport(owner, undone, Ledger.Status.DONE, Optional.empty()));
            lake.writer.undo(new Undo(owner, undone));
            assertSums(lake, owner, first);
        }
    }

    @Test
    void everyMeasurementIsToldOnceAndNotOfTooManyDays() throws SQLException {
        var owner = new Owner(32);
        try (var lake = new KnownLake()) {
            List<Measurement> all = heartRates(1);
            lake.load(owner, "first", all);
            JsonArray rows = sources(lake, owner, Step.NONE).getJsonObject(0).getJsonArray("rows");
            assertEquals(all.size(), rows.size());
            assertEquals(3, rows.getJsonArray(0).size());
            assertThrows(
                    FaultException.class,
                    () -> lake.ask(
                            new Question.Series(owner, ObservationKind.HEART_RATE, Period.ALWAYS, Step.NONE, "UTC")));
        }
    }

    @Test
    void theStepsOfYearsNeedNoLookupForEachDay() throws SQLException {
        int days = 1_000;
        try (var lake = new KnownLake()) {
            // Every other day has one total, which its rollup cannot replace.
            lake.load(
                    KnownLake.OWNER,
                    "steps",
                    IntStream.range(0, days)
                            .mapToObj(day -> steps(WATCH, 0, -day * 1440, day % 2 == 0 ? 1440 : 5, day + 1))
                            .toList());
            var question = new VitalQuestions.Values(
                    KnownLake.OWNER,
                    Optional.of(ObservationKind.STEPS),
                    Period.days(FIRST_DAY - days, FIRST_DAY + 1),
                    VitalQuestions.Interval.YEAR,
                    "UTC");
            JsonObject withoutRollups = lake.json(question);
            lake.updateIndex(KnownLake.OWNER);
            assertEquals(withoutRollups, lake.json(question));
            JsonArray years =
                    withoutRollups.getJsonArray("series").getJsonObject(0).getJsonArray("points");
            assertEquals(
                    days * (days + 1) / 2,
                    years.stream()
                            .mapToInt(year -> ((JsonObject) year).getInteger("total"))
                            .sum());
            var handler = new QuestionHandler(lake.pool, ResultMemory.withDefaults());
            for (String table : List.of("series", "rollup", "day_change")) {
                long rows = handler.read(
                                KnownLake.OWNER,
                                snapshot ->
                                        RowsRead.count(snapshot, () -> VitalAnswers.values(snapshot, question), table))
                        .await();
                assertTrue(rows < 1.1 * days, rows + " rows of " + table);
            }
        }
    }

    private static Measurement steps(Feed feed, int device, int minute, int minutes, int steps) {
        long time = FIRST_DAY * Fix.DAY + minute * 60_000L;
        return new Measurement(feed, ObservationKind.STEPS, time, minutes * 60_000, steps, device, 0);
    }

    @Test
    void stepsOfPhoneAndWatchCountOnceAlsoFromTwoApps() throws SQLException {
        var owner = new Owner(33);
        Feed phone = Feed.measured("test.phone");
        try (var lake = new KnownLake()) {
            lake.load(
                    owner,
                    "health",
                    List.of(
                            steps(WATCH, 1, 600, 10, 1000),
                            steps(WATCH, 2, 600, 20, 1800),
                            steps(WATCH, 1, 700, 10, 1100)));
            lake.load(owner, "app", List.of(steps(phone, 3, 601, 8, 700), steps(phone, 3, 900, 10, 50)));
            for (int i = 0; i < 2; i++) {
                JsonObject answer = lake.json(new Question.Series(
                        owner, ObservationKind.STEPS, Period.days(FIRST_DAY, FIRST_DAY + 1), Step.DAY, "UTC"));
                assertEquals(
                        3000,
                        answer.getJsonArray("sources")
                                .getJsonObject(1)
                                .getJsonArray("rows")
                                .getJsonArray(0)
                                .getInteger(2));
                assertEquals(3050, answer.getJsonArray("all").getJsonArray(0).getInteger(2));
                lake.updateIndex(owner);
            }
        }
    }
}
