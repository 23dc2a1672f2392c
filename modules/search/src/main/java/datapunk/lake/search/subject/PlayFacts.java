package datapunk.lake.search.subject;

import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Period;
import datapunk.lake.search.subject.Fact.Label;
import datapunk.lake.search.text.Tokens;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the plays of music and podcasts, from the latest backwards. Skipped plays do not count. */
final class PlayFacts {
    private final FactScan scan;
    private final String artist;
    private final String title;
    private final Map<String, String> normalised = new HashMap<>();

    private PlayFacts(FactScan scan) {
        this.scan = scan;
        artist = Tokens.normalise(scan.query.conditions().artist());
        title = Tokens.normalise(scan.query.conditions().track());
    }

    static void read(FactScan scan) {
        Asker asker = scan.data.asker();
        long before = scan.around.to();
        while (before > scan.around.from() && !(scan.query.operation() == Operation.LAST && scan.hasMatch())) {
            JsonObject page = scan.data.read(new EntryQuestions.Plays(
                    asker.owner(),
                    new Period(scan.around.from(), before),
                    asker.zone().getId()));
            new PlayFacts(scan).offer(page);
            before = page.getLong("before", Long.MIN_VALUE);
        }
    }

    private void offer(JsonObject page) {
        List<JsonArray> tracks = CallerData.listArrays(page, "tracks");
        for (JsonArray play : CallerData.listArrays(page, "plays")) {
            long start = play.getLong(0);
            long length = play.getLong(1);
            JsonArray track = tracks.get(play.getInteger(2));
            LocalDate day = scan.timeline.findDay(start, Site.UNKNOWN);
            scan.recorded.add(day);
            if (matches(artist, track.getString(0))
                    && (matches(title, track.getString(1)) || matches(title, track.getString(3)))) {
                scan.offer(new Fact(
                        day,
                        start,
                        start + length,
                        scan.timeline.locate(start),
                        track.getString(1),
                        Optional.empty(),
                        length > 0 ? Map.of(Measure.DURATION, length / 1000.0) : Map.of(),
                        label(track)));
            }
        }
    }

    private boolean matches(String wanted, String name) {
        return wanted.isEmpty() || wanted.equals(normalised.computeIfAbsent(name, Tokens::normalise));
    }

    private static Map<Grouping, List<Label>> label(JsonArray track) {
        String artist = track.getString(0);
        var song = new Label(track.getString(2) + '\0' + track.getString(3), track.getString(1), artist);
        return Map.of(
                Grouping.ARTIST,
                artist.isEmpty() ? List.of() : List.of(new Label(track.getString(2), artist, "")),
                Grouping.TRACK,
                track.getString(3).isEmpty() ? List.of() : List.of(song));
    }
}
