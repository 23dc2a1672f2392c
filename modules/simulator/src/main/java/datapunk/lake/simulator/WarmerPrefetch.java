package datapunk.lake.simulator;

import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Warmer;
import datapunk.lake.warming.WarmerConfig;
import datapunk.lake.warming.WarmerReport;
import java.util.Collection;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.LongSupplier;

/** The lake's warmer. After a restart it continues from its snapshot, as in the lake. */
final class WarmerPrefetch implements PrefetchStrategy {
    private final WarmerConfig config;
    private final Warmer.Cache cache;
    private final LongSupplier millis;
    private Warmer warmer;
    private long scoredBefore;
    private double aucBefore;

    WarmerPrefetch(WarmerConfig config, Warmer.Cache cache, LongSupplier millis) {
        this.config = config;
        this.cache = cache;
        this.millis = millis;
        this.warmer = new Warmer(config, cache, millis);
    }

    @Override
    public void onRequest(Event request, boolean hit) {
        warmer.onRequest(request.key(), hit, request.bytes(), request.loadMillis());
    }

    @Override
    public void onInvalidation(QuestionKey key) {
        warmer.onInvalidation(key);
    }

    @Override
    public void onIngest(int user) {
        warmer.onIngest(user);
    }

    @Override
    public void tick() {
        warmer.tick();
    }

    @Override
    public void onRestart(List<QuestionKey> hottest) {
        long scored = warmer.report().learning().scored();
        aucBefore += warmer.report().learning().auc().orElse(0.5) * scored;
        scoredBefore += scored;
        byte[] snapshot = warmer.snapshot();
        warmer = new Warmer(config, cache, millis);
        warmer.restore(snapshot);
        warmer.onRestart(hottest);
    }

    @Override
    public Collection<QuestionKey> knownKeys(int user) {
        return warmer.knownKeys(user);
    }

    @Override
    public boolean isActive() {
        return warmer.report().status() != WarmerReport.Status.RESTING;
    }

    /** Mean over all restarts, weighted by the number of predictions. */
    @Override
    public OptionalDouble auc() {
        long now = warmer.report().learning().scored();
        double sum = aucBefore + warmer.report().learning().auc().orElse(0.5) * now;
        return scored() == 0 ? OptionalDouble.empty() : OptionalDouble.of(sum / scored());
    }

    @Override
    public long scored() {
        return scoredBefore + warmer.report().learning().scored();
    }
}
