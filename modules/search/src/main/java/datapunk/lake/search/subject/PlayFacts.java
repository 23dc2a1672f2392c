package datapunk.lake.search.subject;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.BrowseApi.Selection;
import datapunk.lake.bus.search.BrowseApi.Topic;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.search.index.IndexedPlay;
import datapunk.lake.search.subject.Fact.Label;
import datapunk.lake.search.text.Tokens;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.Play;
import java.io.IOException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Reads the plays of audio from the index, from the latest backwards. They count as in the top lists. */
final class PlayFacts {
    /** The last play is looked for in steps of this much time. */
    private static final long STEP = 60 * Fix.DAY;

    /** Bounds the memory for names that have been compared. */
    private static final int MAX_NORMALISED = 20_000;

    private final FactScan scan;
    private final String artist;
    private final String title;
    private final String source;
    private final Map<String, String> normalised = new HashMap<>();

    private PlayFacts(FactScan scan) {
        this.scan = scan;
        artist = Tokens.normalise(scan.query.conditions().artist());
        title = Tokens.normalise(scan.query.conditions().track());
        // A source is a service with an optional variant, as spotify.account is. YouTube's plays are Google's.
        source = scan.query
                .conditions()
                .service()
                .map(service -> service == Service.YOUTUBE ? "google." : RecordJson.toCode(service))
                .orElse("");
    }

    static void read(FactScan scan) throws IOException {
        var facts = new PlayFacts(scan);
        if (scan.query.operation() != Operation.LAST) {
            facts.read(scan.around);
            return;
        }
        for (long step : listSteps(scan).reversed()) {
            if (!scan.hasMatch()) {
                facts.read(new Period(
                        Math.max(scan.around.from(), step * STEP), Math.min(scan.around.to(), (step + 1) * STEP)));
            }
        }
    }

    private static NavigableSet<Long> listSteps(FactScan scan) throws IOException {
        NavigableSet<Long> steps = new TreeSet<>();
        scan.data.openIndex().forEach(IndexedPlay.matchPeriod(scan.around), document -> {
            long time = document.time(0);
            long margin = document.isWallClock() ? Fix.DAY : 0;
            steps.add(Math.floorDiv(time - margin, STEP));
            steps.add(Math.floorDiv(time + margin, STEP));
        });
        return steps;
    }

    private void read(Period period) throws IOException {
        if (period.from() < period.to()) {
            var selection = new Selection(scan.data.asker(), Topic.MUSIC, period, Optional.empty(), Optional.empty());
            new ActivityScan(scan.data, selection, this::offerRecords).readNamedPlays();
        }
    }

    private void offerRecords(List<Activity> same) {
        if (!same.getFirst().isSkipped()
                && (source.isEmpty()
                        || same.stream().anyMatch(play -> play.source().startsWith(source)))) {
            offer(same.getFirst().toPlay());
        }
    }

    private void offer(Play play) {
        Entry entry = play.entry();
        LocalDate day = scan.timeline.findDay(entry.start(), Site.UNKNOWN);
        scan.recorded.add(day);
        if (matches(artist, play.artist()) && (matches(title, entry.title()) || matches(title, play.titleKey()))) {
            scan.offer(new Fact(
                    day,
                    entry.start(),
                    entry.end(),
                    scan.timeline.locate(entry.start()),
                    entry.title(),
                    Optional.of(new ItemId(entry.start(), entry.id())),
                    entry.end() > entry.start()
                            ? Map.of(Measure.DURATION, (entry.end() - entry.start()) / 1000.0)
                            : Map.of(),
                    scan.query.by().map(by -> Map.of(by, label(play, by))).orElse(Map.of())));
        }
    }

    private boolean matches(String wanted, String name) {
        if (normalised.size() > MAX_NORMALISED) {
            normalised.clear();
        }
        return wanted.isEmpty() || wanted.equals(normalised.computeIfAbsent(name, Tokens::normalise));
    }

    private static List<Label> label(Play play, Grouping by) {
        String key = Play.fold(play.artist());
        Label label = by == Grouping.TRACK
                ? new Label(key + '\0' + play.titleKey(), play.entry().title(), play.artist())
                : new Label(key, play.artist(), "");
        return play.medium() == Medium.MUSIC && !label.name().isEmpty() ? List.of(label) : List.of();
    }
}
