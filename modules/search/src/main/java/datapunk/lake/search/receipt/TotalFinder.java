package datapunk.lake.search.receipt;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.query.CallerRecords;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.PhraseQuery;

/** Finds the emails and documents with a total or a cancellation, among those that a caller may read. */
final class TotalFinder {
    /** What the user wrote is no receipt of theirs, and neither is an advert. */
    private static final Set<String> OTHER_LABELS = Set.of(
            "Sent",
            "Gesendet",
            "Drafts",
            "Draft",
            "Entwürfe",
            "Spam",
            "Junk",
            "Trash",
            "Papierkorb",
            "Category Promotions",
            "Kategorie Werbung");

    /** A longer text is a report, a contract or a book. */
    private static final int MAX_CHARS = 50_000;

    private TotalFinder() {}

    /** Lists them, the oldest first. */
    static List<StatedTotal> find(CallerRecords records) throws IOException {
        long kinds = Kinds.of(ObservationKind.MESSAGE.code()) | Kinds.of(ObservationKind.DOCUMENT.code());
        var query = new BooleanQuery.Builder();
        Stream.concat(LabelledTotal.KEY_PHRASES.stream(), ReceiptText.CANCELLATION_WORDS.stream())
                .forEach(phrase -> query.add(new PhraseQuery(Documents.WORDS, phrase.split(" ", -1)), Occur.SHOULD));
        List<Integer> docs = new ArrayList<>();
        records.forEachNumbered(query.build(), (doc, columns) -> {
            if ((kinds & (1L << columns.kind())) != 0) {
                docs.add(doc);
            }
        });
        List<StatedTotal> found = new ArrayList<>();
        records.snapshot().load(docs, true, (_, item) -> read(item).ifPresent(found::add));
        found.sort(Comparator.comparingLong((StatedTotal total) -> total.id().time())
                .thenComparing(total -> total.id().item()));
        return found;
    }

    private static Optional<StatedTotal> read(FeedItem item) {
        if (!Collections.disjoint(OTHER_LABELS, item.tags().labels())) {
            return Optional.empty();
        }
        String body = Stream.concat(
                        Stream.of(item.texts().body()), item.files().stream().map(FeedItem.FileText::text))
                .filter(text -> text.length() <= MAX_CHARS)
                .collect(Collectors.joining("\n"));
        boolean isEmail = item.kind() == ObservationKind.MESSAGE;
        String sender = isEmail
                ? item.texts().people().stream()
                        .findFirst()
                        .orElse("")
                        .replaceAll("<[^<>]*>|\"", "")
                        .strip()
                : "";
        var id = new ItemId(
                item.key().start() == FeedItem.NO_TIME
                        ? ItemId.NO_TIME
                        : item.key().start(),
                item.key().id());
        Optional<LocalDate> dated = Optional.of(item.readDocumentDate())
                .filter(time -> time != FeedItem.NO_TIME)
                .map(time -> LocalDate.ofEpochDay(Math.floorDiv(time, Fix.DAY)));
        return StatedTotal.read(id, new ReceiptText(sender, item.texts().title(), body), dated);
    }
}
