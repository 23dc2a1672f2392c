package datapunk.lake.timeline.life;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Properties of random lives: any order of stays, moves and gaps, in any time zone. */
class LifeCoverageTest {
    private static final int LIVES = 300;
    private static final long MINUTE = 60_000;
    private static final List<TravelMode> MODES = List.of(TravelMode.values());

    /** Berlin, Los Angeles, Kathmandu, Auckland, Honolulu, the open Atlantic. */
    private static final int[][] POSITIONS = {
        {134_300_000, 524_800_000}, {-1_182_400_000, 340_500_000}, {853_200_000, 277_100_000},
        {1_747_600_000, -368_500_000}, {-1_578_500_000, 213_100_000}, {-350_000_000, 400_000_000}
    };

    private static void forEachLife(BiConsumer<Life, String> check) {
        var localities = new Localities(Gazetteer.load());
        for (int seed = 0; seed < LIVES; seed++) {
            check.accept(life(new Random(seed), seed % 3 == 0, localities), "seed " + seed);
        }
    }

    private static Life life(Random random, boolean hasOnlyMoves, Localities localities) {
        List<Stay> stays = new ArrayList<>();
        List<Move> moves = new ArrayList<>();
        long now = Instant.parse("2019-12-20T00:00:00Z").toEpochMilli() + random.nextLong(1440) * MINUTE;
        int[] at = POSITIONS[random.nextInt(POSITIONS.length)];
        for (int i = 1 + random.nextInt(40); i > 0; i--) {
            now += random.nextInt(3) == 0 ? length(random) : 0;
            long end = now + length(random);
            int[] to = random.nextInt(5) == 0 ? POSITIONS[random.nextInt(POSITIONS.length)] : at;
            if (hasOnlyMoves || random.nextBoolean()) {
                TravelMode mode = MODES.get(random.nextInt(MODES.size()));
                Path path = Path.of(at[0], at[1], to[0], to[1]);
                moves.add(new Move(now, end, mode, 1 + random.nextInt(500_000), 2, false, path));
            } else {
                stays.add(new Stay(now, end, to[0], to[1], 2));
            }
            now = end;
            at = to;
        }
        return Life.of(stays, moves, localities);
    }

    /** From a minute to five days, short times most often. */
    private static long length(Random random) {
        return Math.round(Math.pow(7200, random.nextDouble())) * MINUTE;
    }

    private static long overlap(LocalDay day, long start, long end) {
        return Math.max(0, Math.min(end, day.end()) - Math.max(start, day.start()));
    }

    @Test
    void everyMoveLiesWhollyInItsDays() {
        forEachLife((life, seed) -> {
            for (Move move : life.moves()) {
                assertEquals(
                        move.end() - move.start(),
                        life.days().stream()
                                .mapToLong(day -> overlap(day, move.start(), move.end()))
                                .sum(),
                        seed);
                assertEquals(
                        move.metres(),
                        life.days().stream()
                                .mapToLong(day -> day.metresOf(move))
                                .sum(),
                        seed);
            }
        });
    }

    @Test
    void everyMetreAndEveryDayIsInTheTotals() {
        forEachLife((life, seed) -> {
            List<Year> years = Year.of(life);
            for (TravelMode mode : TravelMode.values()) {
                assertEquals(
                        life.moves().stream()
                                .filter(move -> move.mode() == mode)
                                .mapToLong(Move::metres)
                                .sum(),
                        years.stream()
                                .mapToLong(year -> year.metres().getOrDefault(mode, 0L))
                                .sum(),
                        seed);
            }
            assertEquals(life.days().size(), years.stream().mapToInt(Year::days).sum(), seed);
            Overview overview = Overview.of(life);
            assertEquals(
                    life.moves().stream().mapToLong(Move::metres).sum(),
                    Arrays.stream(overview.metres()).sum(),
                    seed);
            for (LocalDay day : life.days()) {
                int index = (int) (day.date().toEpochDay() - overview.first().toEpochDay());
                assertNotEquals(Overview.UNKNOWN, overview.nights()[index], seed + ", " + day);
            }
            assertEquals(
                    life.moves(),
                    Journey.of(life.stays(), life.moves()).stream()
                            .flatMap(journey -> journey.moves().stream())
                            .toList(),
                    seed);
        });
    }

    @Test
    void daysFollowEachOtherAndGapsAreExactlyTheirLongUncoveredParts() {
        forEachLife((life, seed) -> {
            LocalDay before = null;
            for (LocalDay day : life.days()) {
                assertTrue(day.start() < day.end() && day.end() - day.start() <= 49 * 60 * MINUTE, seed + ", " + day);
                assertTrue(
                        before == null
                                || (before.end() <= day.start() && before.date().isBefore(day.date())),
                        seed);
                assertEquals(gapsByMinute(life, day), day.gaps(), seed);
                assertNotEquals(List.of(new Gap(day.start(), day.end())), day.gaps(), seed);
                before = day;
            }
        });
    }

    private static List<Gap> gapsByMinute(Life life, LocalDay day) {
        List<Gap> covered = Stream.concat(
                        life.stays().stream().map(stay -> new Gap(stay.start(), stay.end())),
                        life.moves().stream().map(move -> new Gap(move.start(), move.end())))
                .filter(entry -> overlap(day, entry.start(), entry.end()) > 0)
                .toList();
        List<Gap> gaps = new ArrayList<>();
        long since = day.start();
        for (long time = day.start(); time <= day.end(); time += MINUTE) {
            long moment = time;
            if (time == day.end() || covered.stream().anyMatch(c -> c.start() <= moment && moment < c.end())) {
                if (time - since > 15 * MINUTE) {
                    gaps.add(new Gap(since, time));
                }
                since = time + MINUTE;
            }
        }
        return gaps;
    }
}
