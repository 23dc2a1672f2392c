package datapunk.lake.simulator;

import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Warmer;
import java.util.Collection;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.LongSupplier;

/** Decides during a replay what to prefetch. All calls come from one thread. */
public interface PrefetchStrategy {
    /**
     * Creates a strategy.
     *
     * @param millis the virtual clock
     * @param trace for sizes of answers, and for strategies that know the future
     */
    @FunctionalInterface
    interface Factory {
        /** Creates a strategy for one run. */
        PrefetchStrategy create(Warmer.Cache cache, LongSupplier millis, Trace trace);
    }

    /** A request of a user. */
    void onRequest(Event request, boolean hit);

    /** A change affected an answer. */
    void onInvalidation(QuestionKey key);

    /** New data of a user. */
    void onIngest(int user);

    /** Called once a second. */
    void tick();

    /** Memory was lost. @param hottest the most read keys before that */
    void onRestart(List<QuestionKey> hottest);

    /** Keys of a user for which {@link #onInvalidation} must be called even if they are not in memory. */
    default Collection<QuestionKey> knownKeys(int user) {
        return List.of();
    }

    /** Whether anything is prefetched at the moment. If not, the policy uses the staging area too. */
    default boolean isActive() {
        return true;
    }

    /** Quality of its predictions, if it makes any: area under the ROC curve. */
    default OptionalDouble auc() {
        return OptionalDouble.empty();
    }

    /** Number of predictions. */
    default long scored() {
        return 0;
    }
}
