package datapunk.lake.recovery;

import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.archive.ArchiveConfig;
import datapunk.lake.recovery.archive.PgBackRest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A PostgreSQL on this machine that archives its WAL.
 *
 * @param database the lake's connection, which leads to the primary; its role needs {@code pg_monitor}
 * @param connection the options with which pgBackRest connects, unless its configuration has them
 */
public record ArchivedServer(
        PgBackRest archive, String stanza, DatabaseAddress database, List<String> connection, Protection protection) {
    public ArchivedServer {
        connection = List.copyOf(connection);
    }

    /** Follows changes to where a running server archives. */
    public interface Follower {
        /** Returns the same instance while nothing has changed. */
        ArchivedServer follow(ArchivedServer server) throws IOException;
    }

    /** The server of a cluster host. */
    public static ArchivedServer inCluster(Path config, DatabaseAddress database) throws IOException {
        return new ArchivedServer(
                PgBackRest.inCluster(config), ArchiveConfig.CLUSTER_STANZA, database, List.of(), Protection.PRIVATE);
    }

    /** Whether it runs as the primary, where base backups are made. */
    boolean isPrimary() {
        return Files.exists(archive.data().resolve("postmaster.pid"))
                && !Files.exists(archive.data().resolve("standby.signal"));
    }
}
