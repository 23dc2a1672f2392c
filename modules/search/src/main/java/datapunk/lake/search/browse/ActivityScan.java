package datapunk.lake.search.browse;

import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.BrowseApi.Selection;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.IndexedActivity;
import datapunk.lake.search.index.IndexedActivity.Origin;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.EntryMerger;
import datapunk.lake.timeline.entry.PlayMatcher;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the records of a topic in batches, from the latest days backwards, and merges them as their day does. */
final class ActivityScan {

    /** Bounds the memory. Beyond this many records within a few days, some duplicates are not merged. */
    private static final int MAX_WAITING = 50_000;

    /** Covers the offset of a wall-clock time and the length of an all-day record. */
    private static final long MARGIN = 2 * Fix.DAY;

    /** The large sources whose records are never copies at a wrong time, which saves reading that for each. */
    private static final List<String> EXACT_SOURCES = List.of("spotify", "lastfm");

    private final CallerData data;
    private final Selection selection;
    private final Consumer<List<Activity>> consumer;
    private final IdentityHashMap<Entry, Activity> waiting = new IdentityHashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<Activity> plays = new ArrayList<>();
    private @Nullable Predicate<Origin> isShown;
    private @Nullable Set<Object> copies;

    /** The consumer gets all records of one thing at once, the most exact first. Services and skips are not checked. */
    ActivityScan(CallerData data, Selection selection, Consumer<List<Activity>> consumer) {
        this.data = data;
        this.selection = selection;
        this.consumer = consumer;
    }

    /** Reads what is not later than a time, until there is enough after a batch. Records without a time come last. */
    void run(long latest, BooleanSupplier hasEnough) throws IOException {
        Period period = selection.period();
        IndexSnapshot snapshot = data.openIndex().snapshot();
        for (Period batch : Batches.plan(snapshot.reader(), selection.topic(), period)) {
            if (batch.from() <= latest && !hasEnough.getAsBoolean()) {
                readBatch(batch);
            }
        }
        if (period.always() && !hasEnough.getAsBoolean()) {
            visit(
                    new Period(FeedItem.NO_TIME, FeedItem.NO_TIME + 1),
                    (doc, columns) -> offer(List.of(new Activity(snapshot, doc, FeedItem.NO_TIME, columns))));
        }
    }

    private void visit(Period stored, CallerRecords.NumberedVisitor visitor) throws IOException {
        data.openIndex().forEachNumbered(IndexedActivity.match(selection.topic(), stored), visitor);
    }

    private long readTime(Columns columns) throws IOException {
        long stored = columns.time(0);
        return columns.isWallClock() ? WallClock.toInstant(stored, data.asker().zone()) : stored;
    }

    /** Reads what starts in one of the {@link Batches}. */
    void readBatch(Period batch) throws IOException {
        IndexSnapshot snapshot = data.openIndex().snapshot();
        var wider = new Period(batch.from() - MARGIN, batch.to() + MARGIN);
        copies = null;
        visit(wider, (doc, columns) -> {
            add(new Activity(snapshot, doc, readTime(columns), columns), columns, wider);
            if (entries.size() + plays.size() >= MAX_WAITING) {
                merge(batch);
            }
        });
        merge(batch);
    }

    private void add(Activity record, Columns columns, Period around) throws IOException {
        Origin origin = record.facts.origin();
        Medium medium = origin.medium().orElse(null);
        if (medium == null) {
            String likeness = record.facts.likeness() == 0 ? "" : Long.toHexString(record.facts.likeness());
            var entry = new Entry(
                    columns.key().id(),
                    origin.source(),
                    origin.kind(),
                    record.start(),
                    record.end(),
                    likeness,
                    likeness);
            waiting.put(entry, record);
            entries.add(entry);
        } else if (medium.isAudio()) {
            if (EXACT_SOURCES.contains(origin.source())
                    || !columns.mayBeCopy()
                    || !isCopy(new ItemId(columns.time(0), columns.key().id()), around)) {
                plays.add(record);
            }
        } else if (isChosen(origin)) {
            plays.add(record);
        }
    }

    private boolean isCopy(ItemId id, Period around) throws IOException {
        if (copies == null) {
            Asker asker = data.asker();
            var question = new EntryQuestions.PlayCopies(
                    asker.owner(), around, asker.zone().getId());
            copies = data.readForIndex(question).getJsonArray("copies").stream().collect(Collectors.toSet());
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
            offerIfWithin(
                    batch,
                    same.stream()
                            .map(entry -> Objects.requireNonNull(waiting.get(entry)))
                            .toList());
        }
        for (List<Activity> same : PlayMatcher.match(plays)) {
            offerIfWithin(batch, same);
        }
        waiting.clear();
        entries.clear();
        plays.clear();
    }

    private void offerIfWithin(Period batch, List<Activity> same) {
        if (batch.contains(same.getFirst().start())) {
            offer(same);
        }
    }

    private void offer(List<Activity> same) {
        if (selection.row().isEmpty()
                || same.getFirst().facts.hasName(selection.row().get())) {
            consumer.accept(same);
        }
    }
}
