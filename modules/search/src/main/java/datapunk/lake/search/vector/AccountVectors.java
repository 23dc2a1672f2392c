package datapunk.lake.search.vector;

import datapunk.lake.search.index.Columns;
import datapunk.lake.search.text.EmbeddingText;
import datapunk.lake.search.vector.VectorRows.Stored;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;

/** The copy in memory of one account's embeddings, which follows the database. Thread-safe. */
public final class AccountVectors implements AutoCloseable {
    private final VectorRows rows;
    private final SignTable table;
    private final ReentrantLock loading = new ReentrantLock();

    // Guarded by loading. After a deletion all rows are read again, and those that were not seen are dropped.
    private final BitSet seenStored = new BitSet();
    private final BitSet seenEmbedded = new BitSet();
    private long loaded;
    private long removals;

    // Guarded by this.
    private final BitSet stored = new BitSet();
    private final BitSet embedded = new BitSet();
    private Map<IndexReader.CacheKey, SegmentSlots> segments = Map.of();

    /** The slot of each document of a segment, as of a size of the table. */
    private static final class SegmentSlots {
        final int[] slots;
        int tableSize = -1;

        SegmentSlots(int documents) {
            slots = new int[documents];
            Arrays.fill(slots, SignTable.ABSENT);
        }
    }

    /**
     * The result of a refresh.
     *
     * @param isEnabled the account's switch
     * @param isComplete whether all rows are loaded
     * @param stored the slots that had an embedding of any model
     */
    public record Loaded(boolean isEnabled, boolean isComplete, BitSet stored) {}

    /** The embeddings in these rows, with vectors of this length. */
    public AccountVectors(VectorRows rows, int dimensions) {
        this.rows = rows;
        this.table = new SignTable(dimensions);
    }

    /** The rows in the database. */
    public VectorRows rows() {
        return rows;
    }

    /** Loads what has changed in the database, for at most about this long. A later call continues. */
    public Loaded refresh(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        boolean isLocked = lock(limit);
        try {
            VectorRows.State state = rows.state();
            boolean isComplete = isLocked && load(state, deadline);
            synchronized (this) {
                return new Loaded(state.enabled(), isComplete, (BitSet) stored.clone());
            }
        } finally {
            if (isLocked) {
                loading.unlock();
            }
        }
    }

    private boolean lock(Duration limit) {
        try {
            return loading.tryLock(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean load(VectorRows.State state, long deadline) {
        if (state.removals() != removals || state.last() < loaded) {
            removals = state.removals();
            loaded = 0;
            seenStored.clear();
            seenEmbedded.clear();
        }
        while (loaded < state.last()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            List<Stored> page = rows.since(loaded, state.last());
            add(page);
            loaded = page.isEmpty() ? state.last() : page.getLast().number();
        }
        dropUnseen();
        return true;
    }

    private synchronized void add(List<Stored> page) {
        for (Stored row : page) {
            int slot = table.add(row.hash());
            stored.set(slot);
            seenStored.set(slot);
            if (row.vector().length() > 0) {
                table.setSigns(slot, row.vector().getBytes());
                embedded.set(slot);
                seenEmbedded.set(slot);
            }
        }
    }

    private synchronized void dropUnseen() {
        BitSet gone = (BitSet) embedded.clone();
        gone.andNot(seenEmbedded);
        gone.stream().forEach(slot -> table.setSigns(slot, new byte[0]));
        embedded.and(seenEmbedded);
        stored.and(seenStored);
    }

    /** Which documents of an index have an embedding. */
    public synchronized Coverage coverage(IndexReader reader) throws IOException {
        Map<IndexReader.CacheKey, SegmentSlots> current = new HashMap<>();
        int[][] slots = new int[reader.leaves().size()][];
        for (LeafReaderContext leaf : reader.leaves()) {
            IndexReader.CacheKey key = leaf.reader().getCoreCacheHelper().getKey();
            SegmentSlots known = Objects.requireNonNullElseGet(
                    segments.get(key), () -> new SegmentSlots(leaf.reader().maxDoc()));
            if (known.tableSize != table.size()) {
                resolve(leaf.reader(), known.slots);
                known.tableSize = table.size();
            }
            current.put(key, known);
            slots[leaf.ord] = known.slots;
        }
        segments = current;
        return new Coverage(reader, slots, (BitSet) embedded.clone(), table, rows);
    }

    private void resolve(LeafReader segment, int[] slots) throws IOException {
        var columns = new Columns(segment);
        for (int doc = 0; doc < slots.length; doc++) {
            if (slots[doc] == SignTable.ABSENT) {
                long hash = columns.at(doc).textHash();
                slots[doc] = hash == EmbeddingText.NONE ? Coverage.NO_TEXT : table.find(hash);
            }
        }
    }

    @Override
    public synchronized void close() {
        table.close();
    }
}
