package datapunk.lake.cache;

import datapunk.lake.bus.cache.NodeStatus;
import datapunk.lake.bus.cache.NodeStatus.HintSource;
import datapunk.lake.bus.cache.NodeStatus.RedisState;
import datapunk.lake.bus.cache.WarmerStatus;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.admin.CacheNode;
import datapunk.lake.cache.coherence.Coherence;
import datapunk.lake.cache.redis.RedisTier;
import java.util.Optional;
import java.util.UUID;

/** State of this process, for {@link CacheAdmin}. */
final class LocalNode implements CacheNode {
    private final String id = UUID.randomUUID().toString().substring(0, 8);
    private final Coherence coherence;
    private final WarmerAdapter warmerAdapter;

    LocalNode(Coherence coherence, WarmerAdapter warmerAdapter) {
        this.coherence = coherence;
        this.warmerAdapter = warmerAdapter;
    }

    @Override
    public NodeStatus status() {
        RedisState state = coherence
                .redis()
                .map(tier -> tier.up() ? RedisState.UP : RedisState.AWAY)
                .orElse(RedisState.NONE);
        return new NodeStatus(
                id,
                state == RedisState.NONE
                        ? HintSource.POSTGRES
                        : coherence.receivesHints() ? HintSource.REDIS : HintSource.NONE,
                coherence.freshness().age(),
                state,
                switch (state) {
                    case UP -> "Caching in memory and in Redis.";
                    case AWAY -> "Redis is unavailable. Caching in memory only." + lastRedisError();
                    case NONE -> "Redis is not in use. Caching in memory only.";
                });
    }

    private String lastRedisError() {
        return coherence
                .redis()
                .map(RedisTier::lastError)
                .filter(why -> !why.isEmpty())
                .map(why -> " Last error: " + why)
                .orElse("");
    }

    @Override
    public WarmerStatus warmerStatus() {
        return warmerAdapter.status();
    }

    @Override
    public void switchWarmer(boolean on) {
        warmerAdapter.switchOn(on);
    }

    @Override
    public Optional<String> explainPrefetch(Question question) {
        return warmerAdapter.explain(question);
    }
}
