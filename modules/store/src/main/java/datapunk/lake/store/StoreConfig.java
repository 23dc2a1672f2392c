package datapunk.lake.store;

/**
 * Configuration of the store.
 *
 * @param databaseUrl {@code postgresql://user:password@host:port/database} ({@code lake.database.url})
 * @param pool number of connections for questions ({@code lake.database.pool})
 * @param hints whether PostgreSQL notifies other processes of every commit; needed when there is no Redis to do it
 * @param files where this process has its files
 */
public record StoreConfig(String databaseUrl, int pool, boolean hints, LocalFiles files) {

    public StoreConfig {
        if (pool < 1 || pool > 100) {
            throw new IllegalArgumentException("lake.database.pool must be between 1 and 100");
        }
    }

    /** Everything but the password. */
    @Override
    public String toString() {
        return "StoreConfig[pool=" + pool + ", hints=" + hints + "]";
    }

    /**
     * Where a process has its files.
     *
     * @param dataFolderId id of its data folder, which other processes may share and which moves with it; empty when it
     *     does not matter
     * @param sharedOriginals whether uploaded originals are in a store that all hosts share
     */
    public record LocalFiles(String dataFolderId, boolean sharedOriginals) {
        /** No files. */
        public static final LocalFiles NONE = new LocalFiles("", false);
    }
}
