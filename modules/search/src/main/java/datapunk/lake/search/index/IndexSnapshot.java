package datapunk.lake.search.index;

import datapunk.lake.bus.mail.ContactApi;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedApi.Head;
import datapunk.lake.bus.store.feed.FeedApi.ItemKey;
import datapunk.lake.bus.store.feed.FeedApi.Presence;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.search.index.DerivedRecords.Derived;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.jspecify.annotations.Nullable;

/** All documents of an account at one moment: first the items, then the derived records. Used by one request. */
public final class IndexSnapshot implements Closeable {
    private final AccountIndex account;
    private final IndexReader items;
    private final IndexReader reader;
    private final List<Derived> derived;
    private final PlaceSpellings spellings;
    private final int firstDerived;
    private final IndexReader.@Nullable CacheHelper itemsIdentity;
    private final Head head;
    private final IndexLag lag;

    /** Receives a document with its record. */
    public interface RecordConsumer {
        /** Receives one. */
        void accept(int doc, FeedItem item) throws IOException;
    }

    IndexSnapshot(AccountIndex account, IndexReader items, DerivedIndex.Contents contents, Head head, IndexLag lag)
            throws IOException {
        this.account = account;
        this.items = items;
        this.reader = new MultiReader(new IndexReader[] {items, contents.reader()}, false);
        this.derived = contents.records();
        this.spellings = new PlaceSpellings(contents);
        this.firstDerived = items.maxDoc();
        this.itemsIdentity = items.getReaderCacheHelper();
        this.head = head;
        this.lag = lag;
    }

    /** The documents. */
    public IndexReader reader() {
        return reader;
    }

    /** The state of the database when the snapshot was requested. */
    public Head head() {
        return head;
    }

    /** Whether it has everything that was committed when it was requested. */
    public boolean isCurrent() {
        return !lag.isBehind();
    }

    /** What it lacks, including the texts that are not committed yet. */
    public IndexLag lag() {
        return lag;
    }

    /** The number of items. */
    public int items() throws IOException {
        return items.numDocs() - new IndexSearcher(items).count(new TermQuery(Documents.ABRIDGED));
    }

    /** The places, trips and notes. */
    public List<Derived> derived() {
        return derived;
    }

    /** The derived record of a document, unless it is an item. */
    public Optional<Derived> derived(int doc) {
        return doc < firstDerived ? Optional.empty() : Optional.of(derived.get(doc - firstDerived));
    }

    /** Where the user was, in order. */
    public List<Presence> track() {
        return account.track();
    }

    /** The names of places and areas. */
    public PlaceDirectory directory() {
        return account.directory();
    }

    /** How the places and trips write their names. */
    public PlaceSpellings getSpellings() {
        return spellings;
    }

    /** Passes on the hidden items that may name people. The index has none of them. */
    public void forEachHidden(Feed.ItemConsumer consumer) throws IOException {
        account.feed().forEachHidden(consumer);
    }

    /** The files of chats, as the database has them now. */
    public FeedApi.ChatFiles listChatFiles() {
        return account.feed().listChatFiles();
    }

    /** The documents that may turn out to be of another kind, as the database has them now. */
    public Set<UUID> listUnreadDocuments() {
        return account.feed().listUnreadDocuments();
    }

    /** The contacts and the links between people, as the database has them now. */
    public ContactApi.Contacts readContacts() {
        return account.feed().readContacts();
    }

    /** A value that is equal only for snapshots with the same items. */
    public Object identifyItems() {
        return List.of(itemsIdentity == null ? new Object() : itemsIdentity.getKey(), head.foreignStreams());
    }

    /** The doc values of one document. */
    public Columns columns(int doc) throws IOException {
        LeafReaderContext leaf = reader.leaves().get(ReaderUtil.subIndex(doc, reader.leaves()));
        return new Columns(leaf.reader()).at(doc - leaf.docBase);
    }

    /**
     * Loads the records of documents from the database, in any order and each in its edition. Those that have since been removed or changed are
     * left out, so an index that is behind never shows deleted text.
     */
    public void load(Collection<Integer> docs, boolean interactive, RecordConsumer consumer) throws IOException {
        List<ItemKey> keys = new ArrayList<>();
        Map<Long, Integer> byVersion = new HashMap<>();
        for (int doc : docs) {
            Columns columns = columns(doc);
            if (doc >= firstDerived) {
                consumer.accept(
                        doc, Editions.omit(derived.get(doc - firstDerived).item(), columns.getOmittedParts()));
            } else {
                keys.add(columns.key());
                byVersion.put(columns.version(), doc);
            }
        }
        keys.sort(Comparator.comparing(key -> key.stream() == FeedApi.PHOTOS));
        account.feed().items(keys, interactive, item -> {
            for (int omitted = 0; omitted <= Editions.ALL; omitted++) {
                Integer doc = byVersion.remove(item.version() ^ omitted);
                if (doc != null) {
                    consumer.accept(doc, Editions.omit(item, omitted));
                }
            }
        });
    }

    /** The key of the photo that has a file or sidecar with this time and ID. */
    public Optional<ItemKey> findPhoto(long time, UUID item) throws IOException {
        List<ItemKey> found = new ArrayList<>();
        account.feed()
                .items(List.of(new ItemKey(FeedApi.PHOTOS, 0, time, item)), true, photo -> found.add(photo.key()));
        return found.stream().findFirst();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
