package datapunk.lake.search.browse;

import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.BrowseApi.Selection;
import datapunk.lake.bus.search.BrowseApi.Topic;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexedActivity;
import datapunk.lake.search.index.IndexedActivity.Origin;
import datapunk.lake.search.index.IndexedPlay;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.EntryMerger;
import datapunk.lake.timeline.entry.Play;
import datapunk.lake.timeline.entry.PlayMatcher;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the records of a topic in batches, from the latest days backwards, and merges them as their day does. */
final class ActivityScan {
    /** A batch has whole days with about this many records. */
    private static final int BATCH = 5_000;

    /** Bounds the memory. Beyond this many records within a few days, some duplicates are not merged. */
    private static final int MAX_WAITING = 50_000;

    /** Covers the offset of a wall-clock time and the length of an all-day record. */
    private static final long MARGIN = 2 * Fix.DAY;

    private final CallerData data;
    private final Selection selection;
    private final Consumer<List<Activity>> consumer;
    private final IdentityHashMap<Entry, Activity> waiting = new IdentityHashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<Play> plays = new ArrayList<>();
    private @Nullable Predicate<Origin> isShown;
    private @Nullable Set<Object> copies;

    /** One source's record, with the number of its document. */
    record Activity(int doc, long time, long version, IndexedActivity facts) {}

    /** The consumer gets all records of one thing at once, the most exact first. The service is not checked. */
    ActivityScan(CallerData data, Selection selection, Consumer<List<Activity>> consumer) {
        this.data = data;
        this.selection = selection;
        this.consumer = consumer;
    }

    /** Reads what is not later than a time, until there is enough after a batch. Records without a time come last. */
    void run(long latest, BooleanSupplier hasEnough) throws IOException {
        Period period = selection.period();
        for (Period days : planBatches()) {
            var batch = new Period(Math.max(days.from(), period.from()), Math.min(days.to(), period.to()));
            if (batch.from() < batch.to() && batch.from() <= latest && !hasEnough.getAsBoolean()) {
                readBatch(batch);
            }
        }
        if (period.always() && !hasEnough.getAsBoolean()) {
            visit(
                    new Period(FeedItem.NO_TIME, FeedItem.NO_TIME + 1),
                    (doc, columns) -> offer(
                            List.of(new Activity(doc, FeedItem.NO_TIME, columns.version(), columns.readActivity()))));
        }
    }

    private void visit(Period stored, CallerRecords.NumberedVisitor visitor) throws IOException {
        data.openIndex().forEachNumbered(IndexedActivity.match(selection.topic(), stored), visitor);
    }

    private List<Period> planBatches() throws IOException {
        Map<Long, Integer> counts = new HashMap<>();
        visit(
                new Period(FeedItem.NO_TIME + 1, Long.MAX_VALUE),
                (_, columns) -> counts.merge(Math.floorDiv(readTime(columns), Fix.DAY), 1, Integer::sum));
        List<Period> batches = new ArrayList<>();
        int size = BATCH;
        for (long day : new TreeSet<>(counts.keySet()).reversed()) {
            long end = size < BATCH ? batches.removeLast().to() : (day + 1) * Fix.DAY;
            batches.add(new Period(day * Fix.DAY, end));
            size = (size < BATCH ? size : 0) + counts.getOrDefault(day, 0);
        }
        return batches;
    }

    private long readTime(Columns columns) throws IOException {
        long stored = columns.time(0);
        return columns.isWallClock() ? WallClock.toInstant(stored, data.asker().zone()) : stored;
    }

    private void readBatch(Period batch) throws IOException {
        var wider = new Period(batch.from() - MARGIN, batch.to() + MARGIN);
        copies = null;
        visit(wider, (doc, columns) -> {
            add(new Activity(doc, readTime(columns), columns.version(), columns.readActivity()), columns, wider);
            if (waiting.size() >= MAX_WAITING) {
                merge(batch);
            }
        });
        merge(batch);
    }

    private void add(Activity record, Columns columns, Period around) throws IOException {
        Origin origin = record.facts().origin();
        UUID id = columns.key().id();
        String likeness = record.facts().likeness() == 0
                ? ""
                : Long.toHexString(record.facts().likeness());
        var entry = new Entry(
                id,
                origin.source(),
                origin.kind(),
                record.time(),
                record.time() + columns.millis(),
                likeness,
                likeness);
        waiting.put(entry, record);
        Medium medium = origin.medium().orElse(null);
        if (medium == null) {
            entries.add(entry);
        } else if (medium.isAudio()) {
            IndexedPlay play = columns.play();
            if (!play.mayBeCopy() || !isCopy(new ItemId(columns.time(0), id), around)) {
                plays.add(new Play(entry, medium, play.artist()));
            }
        } else if (isChosen(origin)) {
            plays.add(new Play(entry, medium, ""));
        }
    }

    private boolean isCopy(ItemId id, Period around) {
        if (copies == null) {
            Asker asker = data.asker();
            var question = new EntryQuestions.PlayCopies(
                    asker.owner(), around, asker.zone().getId());
            copies = data.read(question).getJsonArray("copies").stream().collect(Collectors.toSet());
        }
        return !copies.isEmpty() && copies.contains(id.text());
    }

    /** Whether the user's choice of viewing profiles and previews includes a film. */
    private boolean isChosen(Origin origin) {
        if (isShown == null) {
            JsonObject choice =
                    data.read(new EntryQuestions.ViewingProfiles(data.asker().owner()));
            Set<String> others = CallerData.listObjects(choice, "profiles").stream()
                    .filter(profile -> !profile.getBoolean("shown"))
                    .map(profile -> profile.getString("name"))
                    .collect(Collectors.toSet());
            isShown = film -> !others.contains(film.profile()) && (!film.isPreview() || choice.getBoolean("previews"));
        }
        return isShown.test(origin);
    }

    private void merge(Period batch) {
        for (List<Entry> same : EntryMerger.merge(entries.stream().distinct().toList())) {
            offerIfWithin(batch, same, entry -> entry);
        }
        for (List<Play> same : PlayMatcher.match(plays)) {
            if (selection.topic() != Topic.MUSIC || !same.getFirst().isSkipped()) {
                offerIfWithin(batch, same, Play::entry);
            }
        }
        waiting.clear();
        entries.clear();
        plays.clear();
    }

    private <T> void offerIfWithin(Period batch, List<T> same, Function<T, Entry> toEntry) {
        List<Activity> records = new ArrayList<>(same.size());
        same.forEach(one -> records.add(Objects.requireNonNull(waiting.get(toEntry.apply(one)))));
        if (batch.contains(records.getFirst().time())) {
            offer(records);
        }
    }

    private void offer(List<Activity> same) {
        if (selection.row().map(same.getFirst().facts().names()::contains).orElse(true)) {
            consumer.accept(same);
        }
    }
}
