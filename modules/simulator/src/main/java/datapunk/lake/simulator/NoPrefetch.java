package datapunk.lake.simulator;

import datapunk.lake.warming.QuestionKey;
import java.util.List;

/** Prefetches nothing. */
final class NoPrefetch implements PrefetchStrategy {
    @Override
    public void onRequest(Event request, boolean hit) {}

    @Override
    public void onInvalidation(QuestionKey key) {}

    @Override
    public void onIngest(int user) {}

    @Override
    public void tick() {}

    @Override
    public void onRestart(List<QuestionKey> hottest) {}

    @Override
    public boolean isActive() {
        return false;
    }
}
