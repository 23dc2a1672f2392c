package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What is told of a life: six weeks at home and at work in Copenhagen, where Google names the place of work. */
class LifeAnswerIT {
    private static final Owner OWNER = new Owner(77);
    private static final long MONDAY = Instant.parse("2019-05-06T00:00:00Z").toEpochMilli();
    private static final int DAYS = 42;
    private static final int HOME = 124_921_000;
    private static final int WORK = 125_900_000;
    private static final int ROSKILDE = 120_800_000;
    private static final int HOLBAEK = 117_200_000;
    private static final int LAT = 556_867_000;

    private static KnownLake lake;

    @BeforeAll
    static void load() throws SQLException {
        lake = new KnownLake();
        List<Fix> fixes = new ArrayList<>();
        for (int day = 0; day < DAYS; day++) {
            for (int minute = 0; minute < 1440; minute++) {
                boolean out = minute >= 480 && minute < 490;
                boolean back = minute >= 960 && minute < 970;
                if (out || back || minute % 15 == 0) {
                    int step = out ? minute - 480 : back ? 970 - minute : minute > 480 && minute < 970 ? 10 : 0;
                    int lon = HOME + (WORK - HOME) / 10 * step + new Random(minute).nextInt(1000);
                    fixes.add(fix(MONDAY + (day * 1440L + minute) * 60_000, lon));
                }
            }
        }
        fixes.add(fix(Instant.parse("2019-06-25T22:30:00Z").toEpochMilli(), ROSKILDE));
        fixes.add(fix(Instant.parse("2019-06-26T12:00:00Z").toEpochMilli(), HOLBAEK));
        lake.load(OWNER, "a phone", fixes, List.of(visit()));
        lake.updateIndex(OWNER);
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static Fix fix(long time, int lon) {
        int none = Fix.ScaledMeasurements.NONE;
        var accuracy = new Fix.ScaledMeasurements(20_000, none, none, none, none);
        return new Fix(
                Feed.measured("google.records"),
                time,
                lon,
                LAT,
                0,
                accuracy,
                2,
                7,
                ActivitySamples.NONE,
                null,
                0,
                time);
    }

    private static Item visit() {
        long start = MONDAY + 500 * 60_000;
        return new Item(
                new UUID(1, 1),
                new UUID(2, 2),
                Feed.measured("google.semantic"),
                ObservationKind.STAY,
                Span.between(start, start + 7 * 3_600_000),
                Optional.of(Shape.point(WORK / 1e7, LAT / 1e7)),
                Texts.NONE,
                "{\"location\":{\"name\":\"The Bakery\",\"address\":\"Main Street 1\"}}",
                Optional.empty(),
                0);
    }

    private static JsonObject ask(LifePart part, Period period, int limit, Optional<String> after) {
        return lake.json(new Question.Life(OWNER, part, period, limit, after));
    }

    private static JsonArray ask(LifePart part, Period period) {
        return ask(part, period, 1000, Optional.empty()).getJsonArray(part.code());
    }

    private static Period day(String from, String to) {
        return new Period(
                Instant.parse(from + "T00:00:00Z").toEpochMilli(),
                Instant.parse(to + "T00:00:00Z").toEpochMilli());
    }

    @Test
    void pagesFollowOneAnother() {
        for (LifePart part : LifePart.values()) {
            JsonArray all = ask(part, Period.ALWAYS);
            JsonArray pages = new JsonArray();
            Optional<String> after = Optional.empty();
            do {
                JsonObject page = ask(part, Period.ALWAYS, 5, after);
                pages.addAll(page.getJsonArray(part.code()));
                after = Optional.ofNullable(page.getString("next"));
            } while (after.isPresent());
            assertEquals(all, pages, part::code);
            boolean mayBeEmpty = List.of(LifePart.TRIPS, LifePart.CORRECTIONS, LifePart.NOTES, LifePart.OUTLIERS)
                    .contains(part);
            assertFalse(all.isEmpty() && !mayBeEmpty, part::code);
        }
    }

    @Test
    void aCursorThatNobodyGaveIsRefused() {
        for (String cursor : new String[] {"2019-02-30T10:00:00Z", "x", "2019-13-01T00:00:00Z"}) {
            var error = assertThrows(
                    FaultException.class, () -> ask(LifePart.STAYS, Period.ALWAYS, 5, Optional.of(cursor)));
            assertEquals("cursor-unknown", error.fault().code());
        }
    }

    @Test
    void aDayIsCutAtLocalMidnightAndTellsWhereOneWas() {
        JsonObject day = ask(LifePart.DIARY, day("2019-05-15", "2019-05-16")).getJsonObject(0);
        assertEquals("2019-05-14T22:00:00Z", day.getString("start"));
        assertEquals(3, day.getJsonArray("stays").size());
        assertEquals(2, day.getJsonArray("moves").size());
        JsonObject work = day.getJsonArray("stays").getJsonObject(1);
        assertEquals("The Bakery", work.getJsonObject("place").getString("name"), "one visit names the place for all");
    }

    @Test
    void aDayHasItsGapsAndItsDistance() {
        JsonObject first = ask(LifePart.DIARY, day("2019-05-06", "2019-05-07")).getJsonObject(0);
        String firstStay = first.getJsonArray("stays").getJsonObject(0).getString("start");
        assertEquals(
                JsonArray.of(JsonObject.of("start", "2019-05-05T22:00:00Z", "end", firstStay)),
                first.getJsonArray("gaps"));
        JsonArray moves = first.getJsonArray("moves");
        assertEquals(
                moves.getJsonObject(0).getInteger("distance_m")
                        + moves.getJsonObject(1).getInteger("distance_m"),
                first.getInteger("distance_m"));
    }

    @Test
    void lonePointsCountOnTheirLocalDay() {
        assertEquals(new JsonArray("""
                [{"date": "2019-06-26", "start": "2019-06-25T22:00:00Z", "end": "2019-06-26T22:00:00Z",
                  "zone": "Europe/Copenhagen", "points": 2}]"""), ask(LifePart.UNASSIGNED, Period.ALWAYS));
    }

    @Test
    void aMoveSaysWhereItBeganAndEnded() {
        JsonObject move = ask(LifePart.MOVES, day("2019-05-15", "2019-05-16")).getJsonObject(0);
        assertTrue(move.getJsonObject("from").getString("name").startsWith("Home in "), move::encode);
        assertEquals(55.6867, move.getJsonObject("from").getDouble("lat"));
        assertEquals("The Bakery", move.getJsonObject("to").getString("name"));
        assertEquals(
                Duration.between(move.getInstant("start"), move.getInstant("end"))
                        .toSeconds(),
                move.getLong("duration_s"));
    }

    /** Elsewhere different pages showed different local times (dawarich#1824). */
    @Test
    void everyListHasTheSameTimes() {
        JsonObject day = ask(LifePart.DIARY, day("2019-05-15", "2019-05-16")).getJsonObject(0);
        JsonObject stay = day.getJsonArray("stays").getJsonObject(1);
        assertTrue(ask(LifePart.STAYS, day("2019-05-15", "2019-05-16")).contains(stay));
        assertEquals("Europe/Copenhagen", stay.getString("zone"));
        assertEquals("Europe/Copenhagen", day.getString("zone"));
    }

    @Test
    void everyStaySaysWhyItIsShown() {
        JsonObject stated = ask(LifePart.STAYS, day("2019-05-06", "2019-05-07")).getJsonObject(1);
        assertTrue(stated.getString("why").matches("derived from \\d+ points, reported by Google Timeline"));
        assertEquals(new JsonArray(List.of("google.records", "google.semantic")), stated.getJsonArray("sources"));
        JsonObject other = ask(LifePart.STAYS, day("2019-05-09", "2019-05-10")).getJsonObject(1);
        assertTrue(other.getString("why").matches("derived from \\d+ points"));
    }

    @Test
    void whatASourceStatesSaysWhatBecameOfIt() {
        JsonObject visit = ask(LifePart.STATEMENTS, Period.ALWAYS).getJsonObject(0);
        assertEquals("same-stay", visit.getString("rule"));
        assertTrue(visit.getBoolean("shown"));
    }

    @Test
    void theSummaryCountsTheCountriesInWhichOneWas() {
        assertEquals(1, lake.json(new Question.Summary(OWNER)).getLong("countries"));
    }

    @Test
    void homeIsCalledHome() {
        JsonObject home = ask(LifePart.PLACES, Period.ALWAYS).getJsonObject(0);
        assertTrue(home.getString("name").startsWith("Home in "), home::encode);
        assertEquals(DAYS + 1, home.getInteger("visits"));
    }
}
