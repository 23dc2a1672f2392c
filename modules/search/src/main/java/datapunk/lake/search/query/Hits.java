package datapunk.lake.search.query;

import datapunk.lake.bus.search.BrowseApi.TopicRecord;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchHit.Match;
import datapunk.lake.bus.search.SearchHit.Where;
import datapunk.lake.bus.store.OrderDetails;
import datapunk.lake.bus.store.PaymentAmount;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import datapunk.lake.search.index.DerivedRecords.Derived;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.text.Highlighter;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns documents into results.
 *
 * @param showsPlaces whether the caller may learn where the user was, which a local date would also reveal
 * @param zone the caller's, for records of which it is unknown where they happened
 */
record Hits(IndexSnapshot snapshot, PeriodFilter period, Highlighter highlighter, boolean showsPlaces, ZoneId zone) {
    /** Marks no words. */
    static final Highlighter PLAIN = new Highlighter(Set.of(), Set.of(), List.of());

    private static final int MAX_LINES = 8;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final Set<ObservationKind> WRITTEN_IN_LINES =
            Set.of(ObservationKind.EVENT, ObservationKind.NOTE, ObservationKind.TASK);

    /** The results in the same order, without those whose record is gone. */
    List<SearchHit> of(List<Candidate> candidates) throws IOException {
        return of(candidates, _ -> false);
    }

    /** The same, for a search whose words some documents match only in part. */
    List<SearchHit> of(List<Candidate> candidates, IntPredicate isPartial) throws IOException {
        return load(candidates, isPartial, (hit, _) -> hit);
    }

    /** The same, with the times and lines that the list of a topic shows. */
    List<TopicRecord> listRecords(List<Candidate> candidates) throws IOException {
        return load(
                candidates,
                _ -> false,
                (hit, item) -> new TopicRecord(hit, formatLocalTime(hit, item), listLines(item)));
    }

    /** An appointment of whole days is stored as a midnight without a zone. */
    private String formatLocalTime(SearchHit hit, FeedItem item) {
        boolean isWholeDay = item.wallClock() && item.key().start() % Fix.DAY == 0;
        return hit.time()
                .filter(_ -> item.kind() == ObservationKind.EVENT && !isWholeDay)
                .map(time -> CLOCK.format(time.atZone(findZone(item, locality(item)))))
                .orElse("");
    }

    private static List<String> listLines(FeedItem item) {
        if (!WRITTEN_IN_LINES.contains(item.kind())) {
            return List.of();
        }
        List<String> lines = item.texts()
                .body()
                .lines()
                .filter(line -> !line.isBlank())
                .limit(MAX_LINES + 1)
                .map(line -> PLAIN.snippet(List.of(line)).value())
                .toList();
        return lines.size() > MAX_LINES
                ? Stream.concat(lines.stream().limit(MAX_LINES), Stream.of("…")).toList()
                : lines;
    }

    private <T> List<T> load(
            List<Candidate> candidates, IntPredicate isPartial, BiFunction<SearchHit, FeedItem, T> describe)
            throws IOException {
        Map<Integer, Match> matches = candidates.stream().collect(Collectors.toMap(Candidate::doc, Candidate::match));
        Map<Integer, T> hits = new HashMap<>();
        snapshot.load(matches.keySet(), true, (doc, item) -> {
            SearchHit hit = of(doc, item, matches.getOrDefault(doc, Match.FILTER));
            boolean lacksWords = hit.match() != Match.MEANING && isPartial.test(doc);
            hits.put(doc, describe.apply(lacksWords ? hit.toPartial() : hit, item));
        });
        return candidates.stream()
                .flatMap(one -> Stream.ofNullable(hits.get(one.doc())))
                .toList();
    }

    SearchHit of(int doc, FeedItem item, Match match) {
        Locality locality = locality(item);
        ZoneId local = findZone(item, locality);
        long indexed = item.key().start();
        long start = item.kind() == ObservationKind.PLACE ? period.findVisit(item.version(), indexed) : indexed;
        Optional<Instant> time = start == FeedItem.NO_TIME
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(item.wallClock() ? WallClock.toInstant(start, local) : start));
        Texts texts = item.texts();
        String link =
                texts.links().isEmpty() ? "" : Documents.address(texts.links().getFirst());
        String placeId = snapshot.derived(doc).map(Derived::placeId).orElse("");
        var id = new ResultId(
                time.map(Instant::toEpochMilli).orElse(start), item.key().id());
        Optional<OrderDetails> order = OrderDetails.existFor(item.kind())
                ? OrderDetails.read(item.tags().envelope()::get)
                : Optional.empty();
        Passage passage = Passage.choose(item, id.toItemId(), highlighter, snippetSources(item, link));
        return new SearchHit(
                id.text(),
                Kinds.code(Kinds.of(item)),
                item.feed(),
                time,
                time.map(instant -> instant.atZone(order.flatMap(known -> known.findOffset(instant.toEpochMilli()))
                                        .orElse(local))
                                .toLocalDate())
                        .or(() -> findDocumentDate(item)),
                highlighter.mark(texts.title()),
                passage.text(),
                passage.document(),
                texts.people().isEmpty() ? "" : texts.people().getFirst(),
                showsPlaces ? new Where(locality.town(), locality.countryCode(), placeId) : Where.NONE,
                PaymentAmount.read(item.tags().envelope()::get).filter(_ -> item.kind() == ObservationKind.PAYMENT),
                order,
                match,
                item.tags().isCancelled(),
                false);
    }

    private ZoneId findZone(FeedItem item, Locality locality) {
        // An all-day event or a note on a day is on that date for every viewer.
        boolean isDate = item.wallClock()
                && (item.kind() == ObservationKind.EVENT || item.feed().equals(Kinds.LAKE));
        return isDate || locality.timeZone().isEmpty() ? zone : ZoneId.of(locality.timeZone());
    }

    private static Optional<LocalDate> findDocumentDate(FeedItem item) {
        return Optional.of(item.readDocumentDate())
                .filter(noon -> noon != FeedItem.NO_TIME)
                .map(noon -> LocalDate.ofInstant(Instant.ofEpochMilli(noon), ZoneOffset.UTC));
    }

    /** The texts that a snippet may come from. A chat message shows its text also if only a name matches. */
    private static List<String> snippetSources(FeedItem item, String link) {
        Texts texts = item.texts();
        if (item.kind().isInConversation() && !texts.body().isBlank()) {
            return List.of(texts.body(), item.labels());
        }
        if (item.kind() == ObservationKind.PAYMENT) {
            // Its labels are its amount, which a result has as a field.
            return List.of(texts.body());
        }
        return List.of(
                texts.body().isBlank() && item.kind() == ObservationKind.WEB_VISIT ? link : texts.body(),
                item.labels(),
                String.join(", ", texts.people()),
                texts.title().isEmpty() ? link : "");
    }

    /** A photo, workout or stay was where it says. The position of anything else may be just its topic. */
    private Locality locality(FeedItem item) {
        boolean isOnSite = switch (item.kind()) {
            case MEDIA, WORKOUT, STAY, PLACE -> item.cell() != FeedItem.NO_CELL;
            default -> false;
        };
        long cell = isOnSite ? item.cell() : item.userCell();
        return showsPlaces && cell != FeedItem.NO_CELL ? Gazetteer.load().localityOfCell(cell) : Locality.UNKNOWN;
    }
}
