package datapunk.lake.search.query;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.people.VisibleRecords;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Set;
import java.util.UUID;
import org.apache.lucene.search.Query;

/** Applies the rights of a search to the records from which people are derived. */
public final class CallerRecords implements VisibleRecords {
    private static final long CONTACT = Kinds.of(ObservationKind.CONTACT.code());

    private final Matcher visible;
    private final ReadableRecords readable;

    /** The records of a caller who may read the {@code allowed} data. */
    public CallerRecords(IndexSnapshot snapshot, Set<KindGroup> allowed, ZoneId zone) {
        this(new Matcher(snapshot, RecordFilter.visible(allowed, snapshot, zone)));
    }

    CallerRecords(Matcher visible) {
        this.visible = visible;
        this.readable = visible.filter().readable();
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
    public boolean hasCard(UUID card) {
        return hasContacts() && (readable.hasChats() || !readable.files().contains(card));
    }

    @Override
    public void forEach(Query query, VisibleRecords.Visitor visitor) throws IOException {
        visible.forEach(query, (_, document, _) -> visitor.visit(document));
    }
}
