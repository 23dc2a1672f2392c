package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.ItemScan.Cursor;
import datapunk.lake.store.query.scan.ItemScan.Wanted;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.EntryMerger;
import datapunk.lake.timeline.entry.Sport;
import io.vertx.sqlclient.Row;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Answers {@link VitalQuestions.Workouts}: each workout once, however many sources recorded it. */
public final class WorkoutsAnswer {
    /** Records of one workout are stored at most this far apart, in milliseconds. */
    private static final long CONTEXT = 2 * Fix.DAY;
    /** Later than any record, and far from overflowing. */
    private static final long NEVER = Long.MAX_VALUE / 2;

    private static final List<String> KINDS = List.of(ObservationKind.WORKOUT.code());
    private static final Comparator<Entry> NEWEST_FIRST =
            Comparator.comparingLong(Entry::start).thenComparing(Entry::id).reversed();

    private final LakeSnapshot snapshot;
    private final VitalQuestions.Workouts question;
    private final Optional<Cursor> after;
    private final Map<Long, Whereabouts> loaded = new HashMap<>();

    private WorkoutsAnswer(LakeSnapshot snapshot, VitalQuestions.Workouts question) {
        this.snapshot = snapshot;
        this.question = question;
        this.after = question.after().map(Cursor::parse);
    }

    /** One page, with the cursor of the next one if there is more. */
    public static Answer of(LakeSnapshot snapshot, VitalQuestions.Workouts question) {
        var answer = new WorkoutsAnswer(snapshot, question);
        List<List<Told>> workouts = answer.read();
        List<List<Told>> page = workouts.subList(0, Math.min(workouts.size(), question.limit()));
        if (question.infersZones()) {
            answer.loadStays(page);
        }
        Positions positions = EntriesAnswer.positions(snapshot, workouts);
        Whereabouts unknown = Whereabouts.createUnknown(ZoneId.of(question.zone()));
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("workouts");
            for (List<Told> workout : page) {
                out.writeStartObject();
                EntriesAnswer.brief(
                        out, workout, question.infersZones() ? answer.around(workout.getFirst()) : unknown, positions);
                out.writeStringField("sport", sport(workout).name().toLowerCase(Locale.ROOT));
                out.writeEndObject();
            }
            out.writeEndArray();
            if (workouts.size() > question.limit()) {
                Entry last = best(workouts.get(question.limit() - 1));
                out.writeStringField("next", Cursor.of(last.start(), last.id()).text());
            }
        });
    }

    static Sport sport(List<Told> workout) {
        return workout.stream()
                .map(told -> Sport.of(told.entry().title()))
                .filter(sport -> sport != Sport.OTHER)
                .findFirst()
                .orElse(Sport.OTHER);
    }

    /** Reads records until the page is full and older ones can no longer belong to its workouts. */
    private List<List<Told>> read() {
        long to = Math.min(
                question.period().to(), after.map(WorkoutsAnswer::start).orElse(NEVER));
        var period = new Period(Math.max(Math.min(question.period().from(), to), -NEVER) - CONTEXT, to + CONTEXT);
        int size = 2 * question.limit() + 20;
        Map<Entry, Told> records = new HashMap<>();
        Optional<Cursor> position = Optional.empty();
        while (true) {
            List<Row> page = new ArrayList<>();
            ItemScan.read(snapshot, new Wanted(period, null, KINDS, true, position, size, true))
                    .forEachRemaining(page::add);
            Set<String> ofOthers = snapshot.ofOthers(
                    page.stream().map(row -> row.getString(ItemScan.FEED)).toList());
            for (Row row : page) {
                position = Optional.of(Cursor.of(row));
                Told told = Told.of(row);
                if (told.stored().isPresent() && !ofOthers.contains(told.entry().source())) {
                    Told converted = told.converted(around(told));
                    records.put(converted.entry(), converted);
                }
            }
            List<List<Told>> workouts = merged(records);
            if (page.size() < size
                    || (workouts.size() > question.limit()
                            && start(position.orElseThrow())
                                    < best(workouts.get(question.limit())).start() - CONTEXT)) {
                return workouts;
            }
        }
    }

    private List<List<Told>> merged(Map<Entry, Told> records) {
        return EntryMerger.merge(List.copyOf(records.keySet())).stream()
                .filter(workout -> isWanted(workout.getFirst()))
                .sorted(Comparator.comparing(List::getFirst, NEWEST_FIRST))
                .map(workout -> workout.stream()
                        .map(entry -> Objects.requireNonNull(records.get(entry)))
                        .toList())
                .toList();
    }

    private boolean isWanted(Entry entry) {
        return question.period().contains(entry.start())
                && after.map(last -> entry.start() < start(last)
                                || (entry.start() == start(last) && entry.id().compareTo(last.id()) < 0))
                        .orElse(true);
    }

    /** A workout with a position has the zone of that position, and needs no stays. */
    private void loadStays(List<List<Told>> workouts) {
        List<Long> starts = workouts.stream()
                .filter(workout -> workout.stream()
                        .allMatch(told -> told.details().zoneOfPoint().isEmpty()))
                .map(workout -> best(workout).start())
                .toList();
        loaded.putAll(Whereabouts.loadAround(snapshot, starts, ZoneId.of(question.zone())));
    }

    private Whereabouts around(Told told) {
        long start = told.entry().start();
        return loaded.getOrDefault(
                start, new Whereabouts(snapshot, new Period(start, start + 1), ZoneId.of(question.zone())));
    }

    private static Entry best(List<Told> workout) {
        return workout.getFirst().entry();
    }

    private static long start(Cursor cursor) {
        OffsetDateTime start = cursor.start();
        return start == null ? -NEVER : start.toInstant().toEpochMilli();
    }
}
