package datapunk.lake.bus.cache;

import datapunk.lake.bus.json.JsonField;
import java.util.OptionalLong;

/**
 * This process among those that share the database.
 *
 * @param id eight hex digits, different for every start
 * @param hints where hints of other processes' commits come from
 * @param caughtUpMillisAgo milliseconds since the last successful poll of the change log began, if there was one
 * @param redis state of Redis
 * @param redisDetail a sentence about it
 */
public record NodeStatus(
        String id,
        HintSource hints,
        OptionalLong caughtUpMillisAgo,
        @JsonField("redis.status") RedisState redis,
        @JsonField("redis.detail") String redisDetail) {

    /** Where hints of commits come from; without them the change log is polled more often. */
    public enum HintSource {
        REDIS,
        POSTGRES,
        NONE
    }

    /** State of Redis. */
    public enum RedisState {
        UP,
        /** Configured, but does not answer as it should. */
        AWAY,
        /** Not configured. */
        NONE
    }
}
