package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedApi.Head;
import datapunk.lake.bus.store.feed.FeedApi.Presence;
import datapunk.lake.search.index.DerivedRecords.Derived;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.jspecify.annotations.Nullable;

/**
 * An index in memory of places, trips and notes. They are few, and a live phone changes them all day, so they are read
 * again when a search needs them instead of being written to disk. Thread-safe.
 */
final class DerivedIndex {
    private final Feed feed;
    private @Nullable Head loadedAt;
    private @Nullable Contents contents;
    private @Nullable List<Presence> track;
    private @Nullable PlaceDirectory directory;

    /** The documents are in the order of the records, which occur once for each of their {@link Editions}. The reader needs no closing. */
    record Contents(List<Derived> records, IndexReader reader) {}

    DerivedIndex(Feed feed) {
        this.feed = feed;
    }

    /** The records at this head or later. If only notes matter, places and trips may be older or missing. */
    synchronized Contents at(Head head, boolean onlyNotes) throws IOException {
        boolean isSameLake = loadedAt != null && head.follows(loadedAt);
        if (contents != null && loadedAt != null && isSameLake) {
            if (loadedAt.generation() == head.generation()
                    || (onlyNotes && loadedAt.edits().equals(head.edits()))) {
                return contents;
            }
        }
        if (onlyNotes && !head.hasEdits()) {
            return new Contents(List.of(), new MultiReader());
        }
        List<Derived> records = DerivedRecords.read(feed).stream()
                .flatMap(record ->
                        Collections.nCopies(Editions.list(record.item()).size(), record).stream())
                .toList();
        if (contents == null || !contents.records().equals(records)) {
            contents = new Contents(records, index(records));
        }
        loadedAt = head;
        track = null;
        directory = null;
        return contents;
    }

    /** Where the user was, as of the last {@link #at}. */
    synchronized List<Presence> track() {
        if (track == null) {
            track = feed.track();
        }
        return track;
    }

    /** The names of places and areas, as of the last {@link #at}. */
    synchronized PlaceDirectory directory() {
        if (directory == null) {
            directory = PlaceDirectory.build(contents == null ? List.of() : contents.records(), track());
        }
        return directory;
    }

    private static IndexReader index(List<Derived> records) throws IOException {
        var directory = new ByteBuffersDirectory();
        var documents = new Documents();
        try (var writer = new IndexWriter(directory, new IndexWriterConfig().setMergePolicy(NoMergePolicy.INSTANCE))) {
            int doc = 0;
            while (doc < records.size()) {
                Derived record = records.get(doc);
                for (Editions.Edition edition : Editions.list(record.item())) {
                    writer.addDocument(documents.of(record.indexed(), record.item(), edition));
                    doc++;
                }
            }
        }
        return DirectoryReader.open(directory);
    }
}
