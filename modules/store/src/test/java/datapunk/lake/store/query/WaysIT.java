package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import datapunk.lake.testkit.TileFeatures;
import datapunk.lake.testkit.TileFeatures.Feature;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The map of ways follows what was imported: five weeks between a home, a place of work and, once, a lake. */
@Tag("integrity")
class WaysIT {
    private static final Owner OWNER = new Owner(78);
    private static final long MONDAY = 1_557_100_800_000L;
    private static final int DAYS = 35;
    static final int HOME = 124_921_000;
    static final int WORK = 125_900_000;
    static final int LAKE = 123_942_000;
    static final int LAT = 556_867_000;

    private static KnownLake lake;
    private static UUID dayAtTheLake;

    @BeforeAll
    static void load() throws SQLException {
        lake = new KnownLake();
        List<Fix> fixes = new ArrayList<>();
        for (int day = 0; day < DAYS; day++) {
            fixes.addAll(day(day, WORK));
        }
        lake.load(OWNER, "days at work", fixes, List.of());
        dayAtTheLake = lake.load(OWNER, "a day at the lake", day(DAYS, LAKE), List.of());
        lake.updateIndex(OWNER);
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    static List<Fix> day(int day, int there) {
        List<Fix> fixes = new ArrayList<>();
        for (int minute = 0; minute < 1440; minute++) {
            boolean out = minute >= 480 && minute < 500;
            boolean back = minute >= 960 && minute < 980;
            if (out || back || minute % 15 == 0) {
                int step = out ? minute - 480 : back ? 980 - minute : minute > 480 && minute < 980 ? 20 : 0;
                int lon = HOME + (there - HOME) / 20 * step + new Random(minute).nextInt(1000);
                fixes.add(fix(MONDAY + (day * 1440L + minute) * 60_000, lon));
            }
        }
        return fixes;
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

    /** How often somebody went half of the way between their home and another place. */
    private static long journeys(int there, int z, Period period, Optional<String> place) {
        int x = ZOrder.x((HOME + there) / 2e7) >> ZOrder.LEVEL - z;
        int y = ZOrder.y(LAT / 1e7) >> ZOrder.LEVEL - z;
        byte[] tile = lake.ask(new Question.Ways(OWNER, z, x, y, period, place))
                .body()
                .buffer()
                .getBytes();
        return TileFeatures.read(tile, "ways").stream()
                .mapToLong(way -> way.number("n"))
                .max()
                .orElse(0);
    }

    private static long journeys(int there) {
        return journeys(there, 14, Period.ALWAYS, Optional.empty());
    }

    private static String place(int lon) {
        return lake
                .json(new Question.Life(OWNER, LifePart.PLACES, Period.ALWAYS, 10, Optional.empty()))
                .getJsonArray("places")
                .stream()
                .map(JsonObject.class::cast)
                .filter(place -> Math.abs(place.getDouble("lon") - lon / 1e7) < 0.001)
                .map(place -> place.getString("id"))
                .findAny()
                .orElseThrow();
    }

    @Test
    void everyZoomShowsAllJourneys() {
        for (int z = 9; z <= 14; z++) {
            assertEquals(2 * DAYS, journeys(WORK, z, Period.ALWAYS, Optional.empty()), "zoom " + z);
        }
    }

    @Test
    void aPeriodCountsItsOwnJourneysOnly() {
        var week = new Period(MONDAY, MONDAY + 7 * Fix.DAY);
        assertEquals(14, journeys(WORK, 14, week, Optional.empty()));
    }

    @Test
    void aPlaceShowsTheJourneysThatBeginOrEndThere() {
        assertEquals(2 * DAYS, journeys(WORK, 14, Period.ALWAYS, Optional.of(place(WORK))));
        assertEquals(0, journeys(LAKE, 14, Period.ALWAYS, Optional.of(place(WORK))));
        assertEquals(0, journeys(WORK, 14, Period.ALWAYS, Optional.of("no place!")));
    }

    @Test
    void undoTakesTheWaysAwayToo() throws SQLException {
        assertEquals(2, journeys(LAKE));
        lake.writer.close(new CloseImport(OWNER, dayAtTheLake, Ledger.Status.DONE, Optional.empty()));
        lake.writer.undo(new Undo(OWNER, dayAtTheLake));
        lake.updateIndex(OWNER);
        assertEquals(0, journeys(LAKE));
        assertEquals(2 * DAYS, journeys(WORK));
        dayAtTheLake = lake.load(OWNER, "a day at the lake", day(DAYS, LAKE), List.of());
        lake.updateIndex(OWNER);
        assertEquals(2, journeys(LAKE));
    }

    @Test
    void aTileThatDoesNotExistIsRefusedWithAReason() {
        var beyond = new Question.Ways(OWNER, 15, 0, 0, Period.ALWAYS, Optional.empty());
        var refused = assertThrows(FaultException.class, () -> lake.ask(beyond));
        assertTrue(refused.fault().detail().contains("0 to 14"), refused.fault()::detail);
    }

    @Test
    void whoOwnsNothingSeesNothing() {
        List<Feature> ways = TileFeatures.read(
                lake.ask(new Question.Ways(new Owner(99), 0, 0, 0, Period.ALWAYS, Optional.empty()))
                        .body()
                        .buffer()
                        .getBytes(),
                "ways");
        assertEquals(List.of(), ways);
    }
}
