package datapunk.lake.search.vector;

import datapunk.lake.search.index.Columns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/** Joins the documents of an index snapshot with the embeddings of their texts. */
public final class Coverage {
    /** In place of a slot: the document has nothing to embed. */
    static final int NO_TEXT = -2;

    /** A page that was visited a thousand times must not fill the list. */
    private static final int DOCS_PER_TEXT = 3;

    private final IndexReader reader;
    private final int[][] slots;
    private final BitSet embedded;
    private final SignTable table;
    private final VectorRows rows;

    /** Numbers of documents with and without an embedding, and the slots that they use. */
    public record Progress(long embedded, long missing, BitSet used) {
        /** Those of some slots whose text is in no document. */
        public BitSet orphans(BitSet stored) {
            BitSet orphans = (BitSet) stored.clone();
            orphans.andNot(used);
            return orphans;
        }
    }

    /** A document, with the cosine similarity of its text to the query. */
    public record Neighbour(int doc, float similarity, long time, long version) {}

    private record Dated(int doc, long time) {}

    Coverage(IndexReader reader, int[][] slots, BitSet embedded, SignTable table, VectorRows rows) {
        this.reader = reader;
        this.slots = slots;
        this.embedded = embedded;
        this.table = table;
        this.rows = rows;
    }

    /** Whether no text has an embedding. */
    public boolean isEmpty() {
        return embedded.isEmpty();
    }

    /** Whether a document has a text that is not embedded yet. */
    public boolean isWaiting(int doc) {
        LeafReaderContext leaf = reader.leaves().get(ReaderUtil.subIndex(doc, reader.leaves()));
        int slot = slots[leaf.ord][doc - leaf.docBase];
        return slot != NO_TEXT && !isEmbedded(slot);
    }

    /** Counts the documents. */
    public Progress progress() {
        var used = new BitSet();
        long texts = 0;
        long done = 0;
        for (LeafReaderContext leaf : reader.leaves()) {
            Bits live = leaf.reader().getLiveDocs();
            int[] ofLeaf = slots[leaf.ord];
            for (int doc = 0; doc < ofLeaf.length; doc++) {
                int slot = ofLeaf[doc];
                if (slot != NO_TEXT && (live == null || live.get(doc))) {
                    texts++;
                    if (slot >= 0) {
                        used.set(slot);
                        done += embedded.get(slot) ? 1 : 0;
                    }
                }
            }
        }
        return new Progress(done, texts - done, used);
    }

    /** The newest documents that need an embedding, newest first; those without a time come last. */
    List<Integer> newestMissing(int limit) throws IOException {
        var newest = new PriorityQueue<Dated>(Comparator.comparingLong(Dated::time));
        for (LeafReaderContext leaf : reader.leaves()) {
            Bits live = leaf.reader().getLiveDocs();
            var columns = new Columns(leaf.reader());
            int[] ofLeaf = slots[leaf.ord];
            for (int doc = 0; doc < ofLeaf.length; doc++) {
                if (ofLeaf[doc] == NO_TEXT || isEmbedded(ofLeaf[doc]) || (live != null && !live.get(doc))) {
                    continue;
                }
                long time = columns.at(doc).time(0);
                if (newest.size() < limit || time > newest.element().time()) {
                    newest.add(new Dated(leaf.docBase + doc, time));
                    if (newest.size() > limit) {
                        newest.remove();
                    }
                }
            }
        }
        return newest.stream()
                .sorted(Comparator.comparingLong(Dated::time).reversed())
                .map(Dated::doc)
                .toList();
    }

    long[] hashes(BitSet some) {
        return some.stream().mapToLong(table::hash).toArray();
    }

    /** The allowed documents of the texts nearest to a vector: the nearest first, and of one text the newest. */
    public List<Neighbour> nearest(float[] query, FixedBitSet allowed, int texts) throws IOException {
        var candidates = new FixedBitSet(Math.max(1, embedded.length()));
        for (LeafReaderContext leaf : reader.leaves()) {
            int[] ofLeaf = slots[leaf.ord];
            for (int doc = 0; doc < ofLeaf.length; doc++) {
                if (allowed.get(leaf.docBase + doc) && isEmbedded(ofLeaf[doc])) {
                    candidates.set(ofLeaf[doc]);
                }
            }
        }
        Map<Integer, Float> similarities = new NearestTexts(table, rows, query).among(candidates, texts);
        candidates.clear();
        similarities.keySet().forEach(candidates::set);
        Comparator<Neighbour> oldestFirst =
                Comparator.comparingLong(Neighbour::time).thenComparingLong(Neighbour::version);
        Map<Integer, PriorityQueue<Neighbour>> bySlot = new HashMap<>();
        for (LeafReaderContext leaf : reader.leaves()) {
            var columns = new Columns(leaf.reader());
            int[] ofLeaf = slots[leaf.ord];
            for (int doc = 0; doc < ofLeaf.length; doc++) {
                int slot = ofLeaf[doc];
                if (slot >= 0
                        && slot < candidates.length()
                        && candidates.get(slot)
                        && allowed.get(leaf.docBase + doc)) {
                    var docs = bySlot.computeIfAbsent(slot, _ -> new PriorityQueue<>(oldestFirst));
                    float similarity = similarities.getOrDefault(slot, 0f);
                    docs.add(new Neighbour(
                            leaf.docBase + doc, similarity, columns.at(doc).time(0), columns.version()));
                    if (docs.size() > DOCS_PER_TEXT) {
                        docs.remove();
                    }
                }
            }
        }
        List<Neighbour> neighbours = new ArrayList<>();
        bySlot.values().forEach(neighbours::addAll);
        neighbours.sort(Comparator.comparingDouble(Neighbour::similarity)
                .thenComparing(oldestFirst)
                .reversed());
        return neighbours;
    }

    private boolean isEmbedded(int slot) {
        return slot >= 0 && embedded.get(slot);
    }
}
