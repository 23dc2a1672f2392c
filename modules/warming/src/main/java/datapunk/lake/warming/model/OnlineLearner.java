package datapunk.lake.warming.model;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * A model, and the predictions whose outcome is not known yet. A prediction was right if the key is requested within
 * the horizon and before the next change. The model learns from each prediction once, when its outcome is known. Each
 * key has at most one open prediction.
 *
 * @param <K> keys with equals and hashCode
 */
public final class OnlineLearner<K> {
    private static final int MAX_PENDING = 30_000;

    private final Ftrl model;
    private final Auc auc;
    private final long horizon;
    private final boolean learnsInOrder;
    private final Map<K, PendingPrediction<K>> pending = new HashMap<>();
    private final Deque<PendingPrediction<K>> byDeadline = new ArrayDeque<>();

    private static final class PendingPrediction<K> {
        final K key;
        final char[] features;
        final double offset;
        final double p;
        final long until;
        boolean isRequested;

        PendingPrediction(K key, Example example, double p, long until) {
            this.key = key;
            this.features = Arrays.copyOf(example.features(), example.count());
            this.offset = example.offset();
            this.p = p;
            this.until = until;
        }
    }

    /**
     * A model that predicts {@code prior} for everything.
     *
     * @param auc receives every prediction with a known outcome
     * @param learnsInOrder whether every outcome waits for its horizon. Otherwise a short visit teaches all its right
     *     predictions first and its wrong ones last, which leaves the model too pessimistic for the next visit
     */
    public OnlineLearner(double prior, long horizon, Auc auc, boolean learnsInOrder) {
        this.learnsInOrder = learnsInOrder;
        model = new Ftrl(prior);
        this.horizon = horizon;
        this.auc = auc;
    }

    /** Predicted probability of an example. */
    public double predict(Example example) {
        return model.predict(example.features(), example.count(), example.offset());
    }

    /** Keeps a prediction until its outcome is known. */
    public void addPrediction(K key, Example example, double p, long now) {
        if (pending.size() < MAX_PENDING && !pending.containsKey(key)) {
            var prediction = new PendingPrediction<>(key, example, p, now + horizon);
            pending.put(key, prediction);
            byDeadline.add(prediction);
        }
    }

    /** The outcome for a key is known. */
    public void resolve(K key, boolean requested) {
        PendingPrediction<K> prediction = pending.remove(key);
        if (prediction != null && learnsInOrder) {
            prediction.isRequested = requested;
        } else if (prediction != null) {
            learn(prediction, requested);
        }
    }

    /** Resolves the predictions whose horizon has passed. */
    public void expire(long now) {
        for (PendingPrediction<K> first = byDeadline.peek();
                first != null && first.until <= now;
                first = byDeadline.peek()) {
            byDeadline.poll();
            if (pending.remove(first.key, first) || learnsInOrder) {
                learn(first, first.isRequested);
            }
        }
    }

    private void learn(PendingPrediction<K> prediction, boolean label) {
        auc.add(prediction.p, label);
        model.learn(prediction.features, prediction.features.length, prediction.offset, label);
    }

    /** The model. */
    public Ftrl model() {
        return model;
    }
}
