package datapunk.lake.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.timeline.Phone.Position;
import datapunk.lake.timeline.stated.StatedStay;
import datapunk.lake.timeline.stated.Statements;
import datapunk.lake.timeline.track.Track;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Days as {@code docs/using/timeline.md} shows them. With {@code -Dlake.docs.write=true} the pictures are drawn again. */
class GoldenDaysTest {
    private static final Path FOLDER = Path.of("../../docs/img/timeline");
    private static final Gazetteer GAZETTEER = Gazetteer.load();
    private static final Position HOME = new Position(12.4921, 55.6867);
    private static final Position WORK = HOME.plus(6000, -900);
    private static final Position SHOP = HOME.plus(3000, -450);
    private static final String MONDAY = "2019-05-06T00:00:00Z";
    private static final int HOUR = 60;

    private static Phone phone() {
        return new Phone(MONDAY, HOME);
    }

    private static Track dayAtWork() {
        return phone().stay(8 * HOUR, 30)
                .go(WORK, 12)
                .stay(8 * HOUR, 15)
                .go(HOME, 12)
                .stay(7 * HOUR, 20)
                .track;
    }

    private static StatedStay stated(int id, int fromHour, int toHour, Position where, int level) {
        long midnight = Instant.parse(MONDAY).toEpochMilli();
        return new StatedStay(
                new UUID(0, id),
                midnight + fromHour * 3_600_000L,
                midnight + toHour * 3_600_000L,
                (int) Math.round(where.lon() * 1e7),
                (int) Math.round(where.lat() * 1e7),
                level);
    }

    private static void isDrawn(String name, Track points, StatedStay... stated) throws IOException {
        Habits habits = Habits.learn(List.of(points), GAZETTEER);
        Statements statements = new Statements(List.of(stated), List.of());
        Timeline day = Timeline.of(points, statements, List.of(), habits, GAZETTEER);
        String picture = DayPicture.of(HOME, points, List.of(stated), day);
        Path file = FOLDER.resolve(name + ".svg");
        if (Boolean.getBoolean("lake.docs.write")) {
            Files.createDirectories(FOLDER);
            Files.writeString(file, picture);
        }
        assertEquals(Files.readString(file), picture, name + " has changed; look at it with -Dlake.docs.write=true");
    }

    @Test
    void aDayAtWork() throws IOException {
        isDrawn("work", dayAtWork());
    }

    @Test
    void aPhoneThatRepeatsItsPosition() throws IOException {
        isDrawn(
                "repeated",
                phone().stay(8 * HOUR, 30)
                        .go(WORK, 12)
                        .stayWithoutLooking(8 * HOUR, 20)
                        .go(HOME, 12)
                        .stay(7 * HOUR, 20)
                        .track);
    }

    @Test
    void aShopWhereOneStopsAndOnlyPasses() throws IOException {
        isDrawn(
                "passing",
                phone().stay(9 * HOUR, 20)
                        .go(SHOP, 5)
                        .stay(40, 5)
                        .go(HOME, 5)
                        .stay(3 * HOUR, 20)
                        .go(WORK, 10)
                        .stay(3 * HOUR, 15)
                        .go(HOME, 10)
                        .stay(3 * HOUR, 20)
                        .track);
    }

    @Test
    void aPhoneThatWasOff() throws IOException {
        isDrawn(
                "off",
                phone().stay(8 * HOUR, 30)
                        .off(WORK, 5 * HOUR)
                        .stay(4 * HOUR, 15)
                        .go(HOME, 12)
                        .stay(5 * HOUR, 20)
                        .track);
    }

    @Test
    void aVisitThatGoogleStatesToo() throws IOException {
        isDrawn("same-stay", dayAtWork(), stated(1, 8, 16, WORK.plus(120, 60), 0));
    }

    @Test
    void aVisitThatPointsContradict() throws IOException {
        isDrawn("points-elsewhere", dayAtWork(), stated(1, 10, 13, SHOP, 0));
    }

    @Test
    void aVisitWithoutPointsAndAShopInIt() throws IOException {
        isDrawn(
                "stated-stay",
                phone().stay(10 * HOUR, 20).track,
                stated(1, 12, 18, WORK, 0),
                stated(2, 14, 15, WORK.plus(150, 0), 1));
    }
}
