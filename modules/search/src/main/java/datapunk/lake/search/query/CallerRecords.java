package datapunk.lake.search.query;

import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.BrowseApi.TopicRecord;
import datapunk.lake.bus.search.SearchHit.Match;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.people.VisibleRecords;
import java.io.IOException;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/** Applies the rights of a search to the records that are counted or listed outside a search. */
public final class CallerRecords implements VisibleRecords {
    private static final long CONTACT = Kinds.of(ObservationKind.CONTACT.code());

    private final Matcher visible;
    private final ReadableRecords readable;

    /** Receives documents with their numbers. */
    public interface NumberedVisitor {
        /** Receives one. */
        void visit(int doc, Columns columns) throws IOException;
    }

    /** The records of a caller who may read the {@code allowed} data. */
    public CallerRecords(IndexSnapshot snapshot, Set<KindGroup> allowed, ZoneId zone) {
        this(new Matcher(snapshot, RecordFilter.visible(allowed, false, snapshot, zone)));
    }

    CallerRecords(Matcher visible) {
        this.visible = visible;
        this.readable = visible.filter().readable();
    }

    /** Visits the matching documents. */
    public void forEachNumbered(Query query, NumberedVisitor visitor) throws IOException {
        visible.forEach(query, (doc, columns, _) -> visitor.visit(doc, columns));
    }

    /** Finds the matching documents. */
    public FixedBitSet findMatches(Query query) throws IOException {
        return visible.bits(query);
    }

    /** Finds the documents of some results; fault {@code record-unknown}. */
    public FixedBitSet findResults(List<ItemId> ids) throws IOException {
        return ResultId.findAll(visible, ids);
    }

    /** Returns the kinds of which the caller may read any record, as a mask of {@link Kinds}. */
    public long findReadableKinds() {
        return readable.findPossibleKinds();
    }

    /** Whether any document matches. */
    public boolean exists(Query query) throws IOException {
        return visible.exists(query);
    }

    /** Loads documents as results, in the same order and without those whose record is gone. */
    public List<TopicRecord> loadRecords(List<Integer> docs, Asker asker) throws IOException {
        boolean showsPlaces = asker.allowed().contains(KindGroup.PLACES);
        return new Hits(snapshot(), visible.filter().period(), Hits.PLAIN, showsPlaces, asker.zone())
                .listRecords(docs.stream()
                        .map(doc -> new Candidate(doc, 0, 0, 0, Match.FILTER))
                        .toList());
    }

    @Override
    public IndexSnapshot snapshot() {
        return visible.snapshot();
    }

    @Override
    public long offset() {
        return visible.filter().offset();
    }

    @Override
    public Object identifyRights() {
        return readable;
    }

    @Override
    public boolean hasContacts() {
        return (readable.kinds() & CONTACT) != 0;
    }

    @Override
    public Predicate<UUID> selectCards() throws IOException {
        if (!hasContacts()) {
            return _ -> false;
        }
        Set<UUID> locations = readable.withheldParts() == 0 ? Set.of() : findWithheldCards();
        return card -> !locations.contains(card)
                && (readable.hasChats() || !readable.files().contains(card));
    }

    /** A card has only one edition. */
    private Set<UUID> findWithheldCards() throws IOException {
        Set<UUID> cards = new HashSet<>();
        for (LeafReaderContext leaf : snapshot().reader().leaves()) {
            var columns = new Columns(leaf.reader());
            Bits live = leaf.reader().getLiveDocs();
            for (int doc = 0; doc < leaf.reader().maxDoc(); doc++) {
                if ((live == null || live.get(doc))
                        && (1L << columns.at(doc).kind()) == CONTACT
                        && !columns.isEditionWithout(readable.withheldParts())) {
                    cards.add(columns.key().id());
                }
            }
        }
        return cards;
    }

    @Override
    public void forEach(Query query, VisibleRecords.Visitor visitor) throws IOException {
        visible.forEach(query, (_, document, _) -> visitor.visit(document));
    }
}
