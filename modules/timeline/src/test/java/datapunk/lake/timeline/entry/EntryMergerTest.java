package datapunk.lake.timeline.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.ObservationKind;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class EntryMergerTest {
    private static Entry entry(
            String source, ObservationKind kind, String start, int seconds, String title, String link) {
        long begin = Instant.parse("2024-05-01T" + start + "Z").toEpochMilli();
        UUID id = UUID.nameUUIDFromBytes((source + start + title + link).getBytes(StandardCharsets.UTF_8));
        return new Entry(id, source, kind, begin, begin + seconds * 1000L, title, link);
    }

    private static Entry workout(String source, String start, int minutes, String sport) {
        return entry(source, ObservationKind.WORKOUT, start, minutes * 60, sport, "");
    }

    /** The sources of each thing. */
    private static List<List<String>> told(Entry... entries) {
        List<Entry> shuffled = new ArrayList<>(List.of(entries));
        List<List<String>> told = sources(shuffled);
        Collections.shuffle(shuffled, new Random(1));
        assertEquals(told, sources(shuffled), "in any order");
        return told;
    }

    private static List<List<String>> sources(List<Entry> entries) {
        return EntryMerger.merge(entries).stream()
                .map(thing -> thing.stream().map(Entry::source).toList())
                .toList();
    }

    @Test
    void aRideFromWatchPhoneAndWebsiteIsOneAndTheWatchTellsIt() {
        assertEquals(
                List.of(List.of("fit", "apple.health", "strava")),
                told(
                        workout("strava", "10:00:10", 58, "Morning Ride"),
                        workout("apple.health", "10:00:00", 61, "Cycling"),
                        workout("fit", "10:00:03", 60, "cycling")));
    }

    @Test
    void twoSportsOrTwoRunsAreTwoWorkouts() {
        assertEquals(
                List.of(List.of("fit"), List.of("fit"), List.of("fit")),
                told(
                        workout("fit", "10:00:00", 30, "Running"),
                        workout("fit", "10:30:00", 30, "Running"),
                        workout("fit", "10:31:00", 30, "Cycling")));
    }

    @Test
    void aFilmInTheHistoriesOfWebsiteAndBrowserIsOneAndWatchedTwiceItIsTwo() {
        String link = "https://www.youtube.com/watch?v=a";
        assertEquals(
                List.of(List.of("google.activity", "google.chrome"), List.of("google.activity")),
                told(
                        entry("google.chrome", ObservationKind.WEB_VISIT, "10:00:00", 0, "A - YouTube", link + "#t=1"),
                        entry("google.activity", ObservationKind.WATCH, "10:00:02", 0, "A", link),
                        entry("google.activity", ObservationKind.WATCH, "12:00:00", 0, "A", link)));
    }

    @Test
    void thePhasesOfANightAreOneSleep() {
        assertEquals(
                List.of(List.of("apple.health", "apple.health", "samsung.health"), List.of("apple.health")),
                told(
                        entry("apple.health", ObservationKind.SLEEP, "00:10:00", 3600, "deep", ""),
                        entry("apple.health", ObservationKind.SLEEP, "01:20:00", 3600, "light", ""),
                        entry("samsung.health", ObservationKind.SLEEP, "01:30:00", 3000, "", ""),
                        entry("apple.health", ObservationKind.SLEEP, "14:00:00", 1200, "nap", "")));
    }
}
