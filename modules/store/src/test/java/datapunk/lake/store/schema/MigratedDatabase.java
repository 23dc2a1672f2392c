package datapunk.lake.store.schema;

import datapunk.lake.pg.Database;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;

/** Databases with the current schema. Copying one is several times as fast as migrating an empty one. */
public final class MigratedDatabase {
    private MigratedDatabase() {}

    /** Returns a new one. */
    public static TestDatabase copy() {
        return TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));
    }
}
