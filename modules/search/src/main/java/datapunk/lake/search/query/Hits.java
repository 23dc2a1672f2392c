package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchHit.Match;
import datapunk.lake.bus.search.SearchHit.Where;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.WallClock;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns documents into results.
 *
 * @param showsPlaces whether the caller may learn where the user was, which a local date would also reveal
 * @param zone the caller's, for records of which it is unknown where they happened
 */
record Hits(IndexSnapshot snapshot, PeriodFilter period, Highlighter highlighter, boolean showsPlaces, ZoneId zone) {

    /** The results in the same order, without those whose record is gone. */
    List<SearchHit> of(List<Candidate> candidates) throws IOException {
        Map<Integer, Match> matches = candidates.stream().collect(Collectors.toMap(Candidate::doc, Candidate::match));
        Map<Integer, SearchHit> hits = new HashMap<>();
        snapshot.load(
                matches.keySet(),
                true,
                (doc, item) -> hits.put(doc, of(doc, item, matches.getOrDefault(doc, Match.FILTER))));
        return candidates.stream()
                .flatMap(one -> Stream.ofNullable(hits.get(one.doc())))
                .toList();
    }

    SearchHit of(int doc, FeedItem item, Match match) {
        Locality locality = locality(item);
        // An all-day event or a note on a day is on that date for every viewer.
        boolean isDate = item.wallClock()
                && (item.kind() == ObservationKind.EVENT || item.feed().equals(Kinds.LAKE));
        ZoneId local = isDate || locality.timeZone().isEmpty() ? zone : ZoneId.of(locality.timeZone());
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
        Passage passage = Passage.choose(item, id.toItemId(), highlighter, snippetSources(item, link));
        return new SearchHit(
                id.text(),
                Kinds.code(Kinds.of(item)),
                item.feed(),
                time,
                time.map(instant -> instant.atZone(local).toLocalDate()).or(() -> findDocumentDate(item)),
                highlighter.mark(texts.title()),
                passage.text(),
                passage.document(),
                texts.people().isEmpty() ? "" : texts.people().getFirst(),
                showsPlaces ? new Where(locality.town(), locality.countryCode(), placeId) : Where.NONE,
                match,
                item.tags().isCancelled());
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
