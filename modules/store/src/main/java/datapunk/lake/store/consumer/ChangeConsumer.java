package datapunk.lake.store.consumer;

import datapunk.lake.store.day.ChangeBuilder;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Derives something from the observations of an account and keeps it up to date. What it derives can be computed again at
 * any time. Answers must not rely on it having caught up.
 */
public interface ChangeConsumer {

    /** Its name, which never changes. */
    String name();

    /** Raised when it would derive something else from the same observations: then everything is derived again. */
    default int version() {
        return 0;
    }

    /**
     * Whether it is only worth while when an import has ended, and not after each part of it.
     */
    default boolean waitsForTheEnd() {
        return false;
    }

    /**
     * Processes the next portion of what was committed, in a transaction that holds the lock of this consumer and account.
     *
     * @param shown takes what changes for readers, if answers show what was derived and nothing newer
     * @return whether there may be more
     */
    boolean advance(Connection connection, int shard, ChangeBuilder shown) throws SQLException;

    /** Marks everything as not processed. What was derived stays until it is derived again. */
    void restart(Connection connection, int shard) throws SQLException;
}
