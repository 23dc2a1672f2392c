package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.Evidence;
import datapunk.lake.bus.search.HistoryAnswer.GroupRow;
import datapunk.lake.bus.search.HistoryAnswer.RecordRow;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Texts;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexedActivity;
import datapunk.lake.search.index.IndexedActivity.Origin;
import datapunk.lake.search.index.RankedName;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;

/** Loads the titles of the records that an answer shows, since {@link RecordFacts} has only their IDs. */
public final class RecordNames {
    /** The name of a record without a title, such as a post, is at most this much of its text. */
    private static final int EXCERPT = 200;

    private final RecordKind kind;
    private final Map<String, FeedItem> items = new HashMap<>();
    private final Map<String, Origin> origins = new HashMap<>();

    private RecordNames(RecordKind kind) {
        this.kind = kind;
    }

    /** Returns an answer with the names of its evidence and rows. That of any other subject is returned as it is. */
    public static HistoryAnswer complete(CallerData data, HistoryAnswer answer) throws IOException {
        RecordKind kind = RecordKind.of(answer.interpretation().subject()).orElse(null);
        if (kind == null || kind == RecordKind.EVENTS) {
            return answer;
        }
        boolean isByTitle = answer.interpretation().by().equals(Optional.of(Grouping.TITLE));
        List<ItemId> ids = Stream.concat(
                        answer.evidence().stream().map(Evidence::id),
                        answer.rows().stream().map(row -> switch (row) {
                            case RecordRow record -> record.id();
                            case GroupRow group -> isByTitle ? group.detail() : "";
                        }))
                .flatMap(id -> ItemId.parse(id).stream())
                .toList();
        var names = new RecordNames(kind);
        names.load(data, ids);
        List<HistoryAnswer.Row> rows =
                answer.rows().stream().map(names::nameRow).toList();
        List<Evidence> evidence = answer.evidence().stream()
                .map(one -> new Evidence(one.date(), one.id(), names.findTitle(one.id())))
                .toList();
        return new HistoryAnswer(
                answer.interpretation(),
                answer.value(),
                answer.unit(),
                answer.date(),
                chooseName(answer, rows, evidence),
                answer.ties(),
                rows,
                answer.totalRows(),
                evidence,
                answer.anchor(),
                answer.gaps(),
                answer.money());
    }

    /** Loads the titles of some records. It is empty for a subject whose facts have their names. */
    public static Map<ItemId, String> loadTitles(CallerData data, Subject subject, List<ItemId> ids)
            throws IOException {
        RecordKind kind = RecordKind.of(subject).orElse(null);
        if (kind == null || kind == RecordKind.EVENTS) {
            return Map.of();
        }
        var names = new RecordNames(kind);
        names.load(data, ids);
        return ids.stream().distinct().collect(Collectors.toMap(id -> id, id -> names.findTitle(id.text())));
    }

    /** An answer is named after its record, or after the title with the fewest records. */
    private static String chooseName(HistoryAnswer answer, List<HistoryAnswer.Row> rows, List<Evidence> evidence) {
        HistoryQuery query = answer.interpretation();
        if (query.by().isEmpty() && answer.date().isPresent() && !evidence.isEmpty()) {
            return evidence.getFirst().name();
        }
        boolean isSmallestTitle =
                query.operation() == Operation.SMALLEST && query.by().equals(Optional.of(Grouping.TITLE));
        return isSmallestTitle && !rows.isEmpty() && rows.getFirst() instanceof GroupRow row
                ? row.name()
                : answer.name();
    }

    /** The top list of a video on YouTube is that of its channel, but a question ranks the video. */
    static boolean isRankedByOwnTitle(RecordKind kind, Origin origin) {
        return kind == RecordKind.WATCHES && origin.medium().isEmpty();
    }

    /** The ID of a wall-clock time differs from the stored time by less than a day. */
    private void load(CallerData data, List<ItemId> ids) throws IOException {
        var around = new BooleanQuery.Builder();
        ids.stream()
                .map(id -> id.hasTime()
                        ? new Period(
                                (Math.floorDiv(id.time(), Fix.DAY) - 1) * Fix.DAY,
                                (Math.floorDiv(id.time(), Fix.DAY) + 2) * Fix.DAY)
                        : new Period(FeedItem.NO_TIME, FeedItem.NO_TIME + 1))
                .distinct()
                .forEach(period -> around.add(IndexedActivity.match(kind.topic(), period), Occur.SHOULD));
        Map<UUID, List<ItemId>> byItem = ids.stream().collect(Collectors.groupingBy(ItemId::item));
        Map<String, Integer> docs = new HashMap<>();
        data.openIndex().forEachNumbered(around.build(), (doc, columns) -> {
            long stored = columns.time(0);
            for (ItemId id : byItem.getOrDefault(columns.key().id(), List.of())) {
                if (stored == (id.hasTime() ? id.time() : FeedItem.NO_TIME)
                        || (columns.isWallClock() && Math.abs(stored - (double) id.time()) < Fix.DAY)) {
                    docs.put(id.text(), doc);
                    origins.put(id.text(), columns.readActivity().origin());
                }
            }
        });
        Map<Integer, FeedItem> loaded = new HashMap<>();
        data.openIndex().snapshot().load(Set.copyOf(docs.values()), true, loaded::put);
        docs.forEach((id, doc) -> Optional.ofNullable(loaded.get(doc)).ifPresent(item -> items.put(id, item)));
    }

    private HistoryAnswer.Row nameRow(HistoryAnswer.Row row) {
        return switch (row) {
            case GroupRow group ->
                group.name().isEmpty()
                        ? new GroupRow(findGroup(group.detail()), "", "", "", group.value(), group.date())
                        : group;
            case RecordRow record ->
                new RecordRow(
                        findTitle(record.id()),
                        record.town(),
                        record.id(),
                        record.mode(),
                        record.sport(),
                        record.start(),
                        record.end(),
                        record.zone(),
                        record.date(),
                        record.metres(),
                        record.value());
        };
    }

    private String findGroup(String id) {
        FeedItem item = items.get(id);
        if (item == null || isRankedByOwnTitle(kind, Objects.requireNonNull(origins.get(id)))) {
            return findTitle(id);
        }
        return RankedName.listFor(item).stream()
                .map(RankedName::name)
                .findFirst()
                .orElse("");
    }

    private String findTitle(String id) {
        FeedItem item = items.get(id);
        if (item == null) {
            return "";
        }
        Texts texts = item.texts();
        if (!texts.title().isBlank()) {
            return texts.title();
        }
        String text = texts.body().strip().replaceAll("\\s+", " ");
        if (text.isEmpty()) {
            return texts.links().stream().findFirst().map(Documents::address).orElse("");
        }
        return text.codePointCount(0, text.length()) <= EXCERPT
                ? text
                : text.substring(0, text.offsetByCodePoints(0, EXCERPT)) + "…";
    }
}
