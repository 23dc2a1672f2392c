package datapunk.lake.search.vector;

import datapunk.lake.search.index.AccountIndex;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.text.EmbeddingText;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One step towards an embedding for every text and for nothing else. It keeps no state: what is missing or left over
 * follows from comparing the index with the table, so a crash loses at most one step.
 */
public record EmbeddingUpdate(AccountIndex index, AccountVectors vectors, Embedder embedder) {
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final int STEP_DOCS = 256;
    /** A step of long texts ends after a fraction of its documents, so they are loaded as needed. */
    private static final int LOADED_AT_ONCE = 32;

    private static final int DELETED_AT_ONCE = 50_000;

    /** What is left after a step. */
    public enum Outcome {
        DONE,
        MORE,
        /** There is more, but an import needs the processor. */
        YIELD,
        /** There is more, but another process or the word index has to do it first. */
        WAIT
    }

    /** Deletes the embeddings of removed texts; then embeds the newest texts, if {@code mayEmbed} agrees. */
    public Outcome run(BooleanSupplier mayEmbed, BooleanSupplier isStopped) throws IOException {
        if (index.isFarBehind()) {
            return Outcome.WAIT;
        }
        // Loaded before the snapshot is taken, so a current snapshot has every one of these texts that still exists.
        AccountVectors.Loaded loaded = vectors.refresh(STEP);
        if (!loaded.isComplete()) {
            return Outcome.MORE;
        }
        boolean isWanted = loaded.isEnabled() && embedder.dimensions() > 0;
        if ((!isWanted && loaded.stored().isEmpty()) || vectors.rows().isFenced()) {
            return Outcome.DONE;
        }
        try (IndexSnapshot snapshot = index.forBackground()) {
            if (AccountIndex.hasPriority(snapshot.head())) {
                return Outcome.WAIT;
            }
            Coverage coverage = vectors.coverage(snapshot.reader());
            Coverage.Progress progress = coverage.progress();
            BitSet orphans = progress.orphans(loaded.stored());
            if (snapshot.isCurrent() && !orphans.isEmpty()) {
                delete(coverage.hashes(orphans));
                return Outcome.MORE;
            }
            if (!isWanted || progress.missing() == 0 || isStopped.getAsBoolean() || !embedder.check()) {
                return snapshot.isCurrent() ? Outcome.DONE : Outcome.WAIT;
            }
            if (!mayEmbed.getAsBoolean() || !embed(snapshot, coverage.newestMissing(STEP_DOCS), isStopped)) {
                return Outcome.WAIT;
            }
            return index.isImporting() ? Outcome.YIELD : Outcome.MORE;
        }
    }

    private void delete(long[] hashes) {
        for (int from = 0; from < hashes.length; from += DELETED_AT_ONCE) {
            vectors.rows().delete(Arrays.copyOfRange(hashes, from, Math.min(hashes.length, from + DELETED_AT_ONCE)));
        }
    }

    private boolean embed(IndexSnapshot snapshot, List<Integer> docs, BooleanSupplier isStopped) throws IOException {
        Map<Integer, String> texts = new HashMap<>();
        long deadline = System.nanoTime() + STEP.toNanos();
        Map<Long, float[]> embedded = new LinkedHashMap<>();
        for (int i = 0; i < docs.size(); i++) {
            if (i % LOADED_AT_ONCE == 0) {
                List<Integer> next = docs.subList(i, Math.min(docs.size(), i + LOADED_AT_ONCE));
                snapshot.load(next, false, (doc, item) -> texts.put(doc, Documents.embeddingText(item)));
            }
            String text = texts.getOrDefault(docs.get(i), "");
            long hash = EmbeddingText.hash(text);
            if (hash != EmbeddingText.NONE && !embedded.containsKey(hash)) {
                Optional<float[]> vector = embedder.document(text);
                vector.ifPresent(values -> embedded.put(hash, values));
                if (vector.isEmpty() || System.nanoTime() - deadline > 0 || isStopped.getAsBoolean()) {
                    break;
                }
            }
        }
        if (!embedded.isEmpty()) {
            vectors.rows().insert(embedded);
        }
        return !embedded.isEmpty();
    }
}
