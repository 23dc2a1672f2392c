package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.entry.Play;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes a page of {@link EntryQuestions.Plays}. */
public final class PlaysAnswer {
    private PlaysAnswer() {}

    /** Writes the plays of the last batch of the period. */
    public static Answer write(LakeSnapshot snapshot, EntryQuestions.Plays question) {
        Period period = question.period();
        List<Period> batches = ListeningAnswer.batches(snapshot, new TreeMap<>(Map.of(period.from(), period))).stream()
                .filter(batch -> batch.from() < period.to())
                .toList();
        try (var budget = new EntryMemory()) {
            List<Told> plays = batches.isEmpty()
                    ? List.of()
                    : Things.audio(snapshot, batches.getLast(), ZoneId.of(question.zone()), budget).stream()
                            .map(List::getFirst)
                            .filter(play -> period.contains(play.entry().start()) && !ListeningTally.isSkipped(play))
                            .toList();
            return JsonAnswer.of(snapshot, out -> {
                Map<List<String>, Integer> tracks = new LinkedHashMap<>();
                JsonAnswer.writeTuples(
                        out,
                        "plays",
                        plays,
                        told -> List.of(
                                told.entry().start(),
                                told.entry().end() - told.entry().start(),
                                tracks.computeIfAbsent(describe(told.play().orElseThrow()), _ -> tracks.size())));
                JsonAnswer.writeTuples(out, "tracks", tracks.keySet(), track -> track);
                if (batches.size() > 1) {
                    out.writeNumberField("before", batches.getLast().from());
                }
            });
        }
    }

    private static List<String> describe(Play play) {
        return play.medium() == Medium.MUSIC
                ? List.of(play.artist(), play.entry().title(), Play.fold(play.artist()), play.titleKey())
                : List.of("", play.entry().title(), "", "");
    }
}
