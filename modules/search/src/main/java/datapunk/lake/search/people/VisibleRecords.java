package datapunk.lake.search.people;

import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexSnapshot;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.lucene.search.Query;

/** The records that one caller may read. Everything about people is derived from them alone. */
public interface VisibleRecords {
    /** Receives documents. */
    interface Visitor {
        /** Receives one. */
        void visit(Columns document) throws IOException;
    }

    /** The index, including what the caller may not read. */
    IndexSnapshot snapshot();

    /** The offset of the caller's zone in milliseconds. */
    long offset();

    /** A value that is equal for callers who may read the same. */
    Object identifyRights();

    /** Whether the caller may read the address book. */
    boolean hasContacts();

    /** Tells which cards of the address book the caller may read. One could have come with a chat, or be a location. */
    Predicate<UUID> selectCards() throws IOException;

    /** Visits the readable documents that match. */
    void forEach(Query query, Visitor visitor) throws IOException;
}
