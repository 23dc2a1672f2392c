package datapunk.lake.search.receipt;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.query.CallerRecords;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.PhraseQuery;

/**
 * Finds the emails and documents with a total or a cancellation, among those that a caller may read. It keeps what it
 * has read of an account's texts until the heap runs short, but the index decides each time which of them count.
 * Thread-safe.
 */
public final class TotalFinder {
    /** The records that are read, as a mask of {@link Kinds}. */
    public static final long KINDS =
            Kinds.of(ObservationKind.MESSAGE.code()) | Kinds.of(ObservationKind.DOCUMENT.code());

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

    /** The results of the latest request, by the versions of their records. */
    private SoftReference<Map<Long, Optional<StatedTotal>>> kept = new SoftReference<>(Map.of());

    /** Lists them, the oldest first. */
    synchronized List<StatedTotal> find(CallerRecords records) throws IOException {
        var query = new BooleanQuery.Builder();
        Stream.concat(LabelledTotal.KEY_PHRASES.stream(), ReceiptText.CANCELLATION_WORDS.stream())
                .forEach(phrase -> query.add(new PhraseQuery(Documents.WORDS, phrase.split(" ", -1)), Occur.SHOULD));
        Map<Long, Optional<StatedTotal>> known = Objects.requireNonNullElse(kept.get(), Map.of());
        Map<Long, Optional<StatedTotal>> current = new HashMap<>();
        List<Integer> unread = new ArrayList<>();
        records.forEachNumbered(query.build(), (doc, columns) -> {
            if ((KINDS & (1L << columns.kind())) != 0) {
                Optional<StatedTotal> total = known.get(columns.version());
                if (total == null) {
                    unread.add(doc);
                } else {
                    current.put(columns.version(), total);
                }
            }
        });
        records.snapshot().load(unread, true, (_, item) -> current.put(item.version(), read(item)));
        kept = new SoftReference<>(current);
        return current.values().stream()
                .flatMap(Optional::stream)
                .sorted(Comparator.comparingLong(
                                (StatedTotal total) -> total.id().time())
                        .thenComparing(total -> total.id().item()))
                .toList();
    }

    private static Optional<StatedTotal> read(FeedItem item) {
        if (!Collections.disjoint(OTHER_LABELS, item.tags().labels())) {
            return Optional.empty();
        }
        String body = Stream.concat(
                        Stream.of(item.texts().body()), item.files().stream().map(FeedItem.FileText::text))
                .map(ReceiptText::selectPart)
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
