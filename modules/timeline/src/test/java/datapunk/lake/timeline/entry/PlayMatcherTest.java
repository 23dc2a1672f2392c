package datapunk.lake.timeline.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.Medium;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlayMatcherTest {
    private static Play play(String source, long second, long seconds, String artist, String title) {
        var id = UUID.nameUUIDFromBytes((source + second + title).getBytes(StandardCharsets.UTF_8));
        var entry = new Entry(id, source, ObservationKind.WATCH, second * 1000, (second + seconds) * 1000, title, "");
        return new Play(entry, source.startsWith("netflix") ? Medium.VIDEO : Medium.MUSIC, artist, Scrobble.UNKNOWN);
    }

    private static Play listen(String client, long second, long trackSeconds) {
        Entry entry = play("listenbrainz", second, 0, "Nena", "Leuchtturm").entry();
        return new Play(entry, Medium.MUSIC, "Nena", new Scrobble(client, trackSeconds * 1000));
    }

    private static List<String> sources(Play... records) {
        return PlayMatcher.match(List.of(records)).stream()
                .map(play -> play.stream().map(one -> one.entry().source()).collect(Collectors.joining(" ")))
                .toList();
    }

    @Test
    void matchesTheSpellingsOfSeveralServices() {
        assertEquals(
                List.of("spotify spotify.account lastfm google.activity listenbrainz"),
                sources(
                        play("lastfm", 0, 0, "QUEEN", "Don't Stop Me Now"),
                        play("google.activity", 2, 0, "Queen - Topic", "Don't Stop Me Now (Remastered 2011)"),
                        play("spotify.account", 20, 200, "Queen", "Don't Stop Me Now - Remastered 2011"),
                        play("spotify", 50, 200, "Queen", "Don't Stop Me Now - Remastered 2011"),
                        play("listenbrainz", 250, 0, "Queen & Friends", "Don\u2019t Stop Me Now")));
    }

    @Test
    void aFloodOfOneTitleKeepsOnlyItsLatestPlaysAsCandidates() {
        Play[] records = new Play[101];
        Arrays.setAll(records, i -> play(i < 100 ? "spotify" : "lastfm", i, 0, "Nena", "Leuchtturm"));
        assertEquals(100 - 64, sources(records).indexOf("spotify lastfm"));
    }

    @Test
    void keepsOtherPlaysApart() {
        Play intro = play("spotify", 0, 100, "The xx", "Intro");
        for (Play other : List.of(
                play("spotify", 1, 100, "The xx", "Intro"),
                play("lastfm", 1, 0, "M83", "Intro"),
                play("lastfm", 1, 0, "The xx", "Intro - Live"),
                play("lastfm", 701, 0, "The xx", "Intro"),
                play("netflix", 1, 100, "", "Intro"))) {
            assertEquals(2, sources(intro, other).size(), other.toString());
        }
        assertEquals(
                2,
                sources(play("spotify", 0, 9, "", ""), play("spotify.account", 0, 9, "", ""))
                        .size());
    }

    @ParameterizedTest
    @CsvSource({
        "Importer, 2, 236, 1",
        "Importer, 237, 236, 1",
        "Importer, 245, 236, 2",
        "Importer, 25, 0, 1",
        "Importer, 120, 0, 2",
        "Player, 2, 236, 1",
        "Player, 118, 236, 2",
        "Player, 20, 0, 2",
        "Player, 8, 8, 2"
    })
    void scrobblesOfOneSourceAreOnePlayUnlessTheyAreARepeat(String client, long second, long length, int plays) {
        assertEquals(
                plays,
                sources(listen("Player", 0, length), listen(client, second, 0)).size());
    }

    @Test
    void aRepeatThatTwoClientsReportIsTwoPlays() {
        assertEquals(
                List.of("spotify listenbrainz listenbrainz", "listenbrainz listenbrainz"),
                sources(
                        play("spotify", 0, 236, "Nena", "Leuchtturm"),
                        listen("Player", 0, 236),
                        listen("Importer", 2, 0),
                        listen("Player", 236, 236),
                        listen("Importer", 238, 0)));
    }

    @ParameterizedTest
    @CsvSource({"lastfm, 1", "live.1, 1", "spotify, 2", "google.activity, 2"})
    void onlyScrobblesCannotBeSecondsApart(String source, int plays) {
        assertEquals(
                plays,
                sources(play(source, 0, 0, "Nena", "One"), play(source, 2, 0, "Nena", "One"))
                        .size());
    }

    @Test
    void aDateMatchesAPlayOnThatDay() {
        assertEquals(
                List.of("netflix netflix.history", "netflix"),
                sources(
                        play("netflix.history", 0, 86_400, "", "Dark: Season 1: Secrets"),
                        play("netflix", 70_000, 600, "", "Dark: Season 1: Secrets (Episode 1)"),
                        play("netflix", 75_000, 600, "", "Dark: Season 1: Secrets (Episode 1)")));
    }

    @Test
    void aSongOnRepeatIsCountedOncePerPlayInAnyOrder() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            int repeats = 1 + random.nextInt(150);
            int length = 60 + random.nextInt(400);
            int shift = random.nextBoolean() ? 0 : length;
            List<Play> records = new ArrayList<>();
            for (long start = 0; start < (long) repeats * length; start += length) {
                records.add(play("spotify", start, length, "Nena", "Leuchtturm"));
                records.add(play("spotify.account", start - random.nextInt(60), length, "Nena", "Leuchtturm"));
                records.add(play("lastfm", start + shift + random.nextInt(-3, 4), 0, "Nena", "Leuchtturm"));
            }
            Collections.shuffle(records, random);
            assertEquals(
                    Collections.nCopies(repeats, "spotify spotify.account lastfm"),
                    sources(records.toArray(Play[]::new)),
                    "seed " + seed);
        }
    }
}
