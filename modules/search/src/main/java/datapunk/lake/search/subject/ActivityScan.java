package datapunk.lake.search.subject;

import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.BrowseApi.Selection;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.IndexedActivity;
import datapunk.lake.search.index.IndexedActivity.Origin;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.EntryMerger;
import datapunk.lake.timeline.entry.PlayMatcher;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TaskExecutor;
import org.jspecify.annotations.Nullable;

/** Reads the records of a topic in batches, from the latest days backwards, and merges them as their day does. */
public final class ActivityScan {

    /** Bounds the memory. Beyond this many records within a few days, some duplicates are not merged. */
    private static final int MAX_WAITING = 50_000;

    /** Covers the offset of a wall-clock time and the length of an all-day record. */
    private static final long MARGIN = 2 * Fix.DAY;

    /** The large sources whose records are never copies at a wrong time, which saves reading that for each. */
    private static final List<String> EXACT_SOURCES = List.of("spotify", "lastfm");

    private static final long QUARTER_HOUR = 900_000;
    private static final int THREADS = 2;

    /** Runs one task on the calling thread, and each further one on a new thread. */
    private static final TaskExecutor TASKS = new TaskExecutor(task -> Thread.ofPlatform()
            .name("answers-scan")
            .daemon()
            .start(TraceSpan.current().wrap(task)));

    private final CallerData data;
    private final Selection selection;
    private final Query wanted;
    private final Consumer<List<Activity>> consumer;
    private final List<Activity> entries = new ArrayList<>();
    private final List<Activity> plays = new ArrayList<>();
    private boolean needsVersions;
    private boolean readsNamedPlays;
    private CompletableFuture<Void> turnStart = CompletableFuture.completedFuture(null);
    private @Nullable Predicate<Origin> isShown;
    private @Nullable Set<Object> copies;

    /** A batch can be read at any time, but passed on only from the start of its turn. */
    private record Turn(Period batch, CompletableFuture<Void> start, CompletableFuture<Void> end) {}

    /** The consumer gets all records of one thing at once, the most exact first. Services and skips are not checked. */
    public ActivityScan(CallerData data, Selection selection, Consumer<List<Activity>> consumer) {
        this(data, selection, new MatchAllDocsQuery(), consumer);
    }

    /** The same for only those records of the selection that a query matches. */
    ActivityScan(CallerData data, Selection selection, Query wanted, Consumer<List<Activity>> consumer) {
        this.wanted = wanted;
        this.data = data;
        this.selection = selection;
        this.consumer = consumer;
    }

    /** Reads what is not later than a time, until there is enough after a batch. Records without a time come last. */
    public void readPage(long latest, BooleanSupplier hasEnough) throws IOException {
        needsVersions = true;
        for (Period batch : planBatches()) {
            if (batch.from() <= latest && !hasEnough.getAsBoolean()) {
                readBatch(batch);
            }
        }
        if (!hasEnough.getAsBoolean()) {
            readUndated();
        }
    }

    /** Reads the batches forwards or backwards in time, and asks before each whether it is wanted. */
    void readInOrder(boolean isForwards, Predicate<Period> isWanted) throws IOException {
        for (Period batch : isForwards ? planBatches().reversed() : planBatches()) {
            if (isWanted.test(batch)) {
                readBatch(batch);
            }
        }
    }

    /** Whether the user's choice of viewing profiles and previews leaves one of some viewings. */
    static boolean hasShownRecord(CallerData data, Query viewings) throws IOException {
        Set<Origin> origins = new HashSet<>();
        data.openIndex()
                .forEach(
                        viewings,
                        document -> origins.add(document.readActivity().origin()));
        return origins.stream().anyMatch(readChoice(data));
    }

    /**
     * Reads some {@link Batches} on two threads. They take turns to call the consumer, which gets the latest batch first,
     * so that its result does not depend on their timing.
     */
    public void readDated(Predicate<Period> isWanted) throws IOException {
        var turns = new ConcurrentLinkedQueue<Turn>();
        CompletableFuture<Void> previous = CompletableFuture.completedFuture(null);
        for (Period batch : planBatches().stream().filter(isWanted).toList()) {
            var turn = new Turn(batch, previous, new CompletableFuture<>());
            turns.add(turn);
            previous = turn.end();
        }
        Callable<ActivityScan> task = () -> {
            var scan = new ActivityScan(data, selection, wanted, consumer);
            scan.readsNamedPlays = readsNamedPlays;
            for (Turn turn = turns.poll(); turn != null; turn = turns.poll()) {
                try {
                    scan.turnStart = turn.start();
                    scan.readBatch(turn.batch());
                } finally {
                    turn.end().complete(null);
                }
            }
            return scan;
        };
        TASKS.invokeAll(Collections.nCopies(Math.clamp(turns.size(), 1, THREADS), task));
    }

    /** Reads the plays of audio with their IDs and names, the latest first. */
    void readNamedPlays() throws IOException {
        readsNamedPlays = true;
        readDated(_ -> true);
    }

    /** Reads the records without a time, unless a period is selected. */
    public void readUndated() throws IOException {
        IndexSnapshot snapshot = data.openIndex().snapshot();
        if (selection.period().always()) {
            visit(
                    new Period(FeedItem.NO_TIME, FeedItem.NO_TIME + 1),
                    (doc, columns) -> offer(List.of(read(snapshot, doc, columns))));
        }
    }

    private List<Period> planBatches() throws IOException {
        return Batches.plan(data.openIndex().snapshot().reader(), selection.topic(), selection.period());
    }

    private void visit(Period stored, CallerRecords.NumberedVisitor visitor) throws IOException {
        Query query = new BooleanQuery.Builder()
                .add(IndexedActivity.match(selection.topic(), stored), Occur.FILTER)
                .add(wanted, Occur.FILTER)
                .build();
        data.openIndex().forEachNumbered(query, visitor);
    }

    private Activity read(IndexSnapshot snapshot, int doc, Columns columns) throws IOException {
        long stored = columns.time(0);
        boolean isLocal = columns.isWallClock() && stored != FeedItem.NO_TIME;
        long start = isLocal ? WallClock.toInstant(stored, data.asker().zone()) : stored;
        var record = new Activity(snapshot, doc, start, columns);
        record.version = needsVersions ? columns.version() : 0;
        if (readsNamedPlays) {
            record.readNames(columns);
        }
        return record;
    }

    private void readBatch(Period batch) throws IOException {
        IndexSnapshot snapshot = data.openIndex().snapshot();
        var wider = new Period(batch.from() - MARGIN, batch.to() + MARGIN);
        copies = null;
        visit(wider, (doc, columns) -> {
            add(read(snapshot, doc, columns), columns, wider);
            if (entries.size() + plays.size() >= MAX_WAITING) {
                merge(batch);
            }
        });
        merge(batch);
    }

    private void add(Activity record, Columns columns, Period around) throws IOException {
        Origin origin = record.facts().origin();
        Medium medium = origin.medium().orElse(null);
        if (medium == null) {
            entries.add(record);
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
            isShown = readChoice(data);
        }
        return isShown.test(origin);
    }

    /** Reads the user's choice of viewing profiles and previews. */
    static Predicate<Origin> readChoice(CallerData data) {
        JsonObject choice =
                data.read(new EntryQuestions.ViewingProfiles(data.asker().owner()));
        Set<String> others = CallerData.listObjects(choice, "profiles").stream()
                .filter(profile -> !profile.getBoolean("shown"))
                .map(profile -> profile.getString("name"))
                .collect(Collectors.toSet());
        boolean showsPreviews = choice.getBoolean("previews");
        return film -> !others.contains(film.profile()) && (!film.isPreview() || showsPreviews);
    }

    /** Asks the store only if an ID recurs within a day after whole quarters of an hour, as zones differ by those. */
    private void removeAmbiguousCopies() throws IOException {
        record Phase(UUID id, long remainder) {}
        Map<Phase, Long> previous = new HashMap<>();
        var suspects = new LongSummaryStatistics();
        for (Activity entry : entries) {
            Long before = previous.put(new Phase(entry.id(), entry.start() % QUARTER_HOUR), entry.start());
            if (before != null && before < entry.start() && entry.start() - before < Fix.DAY) {
                suspects.accept(before);
                suspects.accept(entry.start());
            }
        }
        if (suspects.getCount() > 0) {
            var question = new EntryQuestions.ActivityCopies(
                    data.asker().owner(),
                    new Period(suspects.getMin(), suspects.getMax() + 1),
                    data.asker().zone().getId());
            Set<Object> found =
                    data.readForIndex(question).getJsonArray("copies").stream().collect(Collectors.toSet());
            entries.removeIf(entry -> found.contains(new ItemId(entry.start(), entry.id()).text()));
        }
    }

    private void merge(Period batch) throws IOException {
        entries.sort(Comparator.comparingLong(Activity::start));
        removeAmbiguousCopies();
        List<List<Activity>> merged = new ArrayList<>();
        int first = 0;
        for (int end = 1; end <= entries.size(); end++) {
            if (end == entries.size()
                    || entries.get(end).start() - entries.get(end - 1).start() > EntryMerger.SAME_VISIT) {
                mergeNeighbours(entries.subList(first, end), merged::add);
                first = end;
            }
        }
        merged.addAll(PlayMatcher.match(plays));
        turnStart.join();
        synchronized (consumer) {
            for (List<Activity> same : readsNamedPlays ? merged.reversed() : merged) {
                if (batch.contains(same.getFirst().start())) {
                    offer(same);
                }
            }
        }
        entries.clear();
        plays.clear();
    }

    /** Merges records that follow each other closely. Most have no such neighbour. */
    private static void mergeNeighbours(List<Activity> records, Consumer<List<Activity>> things) {
        if (records.size() == 1) {
            things.accept(List.of(records.getFirst()));
            return;
        }
        Map<Entry, Activity> byEntry = new LinkedHashMap<>();
        records.forEach(record -> byEntry.putIfAbsent(record.toEntry(), record));
        for (List<Entry> same : EntryMerger.merge(List.copyOf(byEntry.keySet()))) {
            things.accept(same.stream()
                    .map(entry -> Objects.requireNonNull(byEntry.get(entry)))
                    .toList());
        }
    }

    private void offer(List<Activity> same) {
        if (selection.row().isEmpty()
                || same.getFirst().facts().hasName(selection.row().get())) {
            consumer.accept(same);
        }
    }
}
