package datapunk.lake.pg;

/** What reactive connections are used for, which decides their name in {@code pg_stat_activity} and their limits. */
public enum Purpose {
    /** Requests that a user waits for. Imports throttle themselves while connections of this name are active. */
    REQUESTS("lake", 1000, 25),
    /** Queries that warm the cache. */
    PREFETCH("lake-prefetch", 16, 2),
    /** Reading the change log. */
    CHANGE_LOG("lake", 256, 2),
    /** Events and webhooks. */
    EVENTS("lake-events", 1000, 5),
    /** What a device waits for: its key and the staging log. */
    LIVE("lake-tail", 1000, 10),
    /** The change feed and the embeddings. */
    SEARCH("lake-search", 1000, 25),
    /** Locations of media, and thumbnails. */
    MEDIA("lake-media", 4000, 25),
    /** Email threads and contacts. */
    MAIL("lake-mail", 1000, 25),
    /** Single statements that change accounts, keys, devices, webhooks or embeddings. */
    WRITES("lake-small-writes", 1000, 25),
    /** Checking the replication quorum and the schema. */
    WATCH("lake-watch", 1, 2),
    /** Reading and storing alerts. */
    ALERTS("lake-alerts", 64, 10),
    /** Statistics for metrics. */
    MONITORING("lake-monitoring", 64, 5),
    /** Leader locks. */
    LOCKS("lake-duty", 0, 2);

    private final String applicationName;
    private final int queueSize;
    private final int statementSeconds;

    Purpose(String applicationName, int queueSize, int statementSeconds) {
        this.applicationName = applicationName;
        this.queueSize = queueSize;
        this.statementSeconds = statementSeconds;
    }

    String applicationName() {
        return applicationName;
    }

    int queueSize() {
        return queueSize;
    }

    /** Run after connecting, because a pooler refuses these as startup parameters. */
    String sessionSettings() {
        return Quorum.SEND_WARNINGS + "; set extra_float_digits = 2; set statement_timeout = '" + statementSeconds
                + "s'";
    }
}
