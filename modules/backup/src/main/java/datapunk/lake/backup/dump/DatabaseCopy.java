package datapunk.lake.backup.dump;

import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Copies a whole database to another server, with its name, owners, privileges and settings. Needs superusers. */
public final class DatabaseCopy {
    private static final String JOBS =
            "--jobs=" + Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8);

    private final Path programs;
    private final Path dump;
    private final LakeContents contents;

    private DatabaseCopy(Path programs, Path dump, LakeContents contents) {
        this.programs = programs;
        this.dump = dump;
        this.contents = contents;
    }

    /**
     * Dumps a database that nobody writes to.
     *
     * @param programs the folder of {@code pg_dump} and {@code pg_restore}
     * @param dump a temporary folder that does not exist yet
     */
    public static DatabaseCopy of(DatabaseAddress from, Path programs, Path dump, Runnable watch)
            throws IOException, SQLException {
        try (Connection connection = new Database(from).openChecked()) {
            var copy = new DatabaseCopy(programs, dump, LakeContents.read(connection));
            copy.run(
                    from,
                    "pg_dump",
                    List.of("--format=directory", "--compress=1", "--no-sync", JOBS, "--file=" + dump),
                    watch);
            return copy;
        }
    }

    /** Creates the database on a server, through a connection to any other of its databases. */
    public void load(DatabaseAddress server, Runnable watch) throws IOException {
        run(server, "pg_restore", List.of("--create", "--exit-on-error", JOBS, "--dbname=", dump.toString()), watch);
    }

    /** Gathers the planner's statistics, which a dump lacks, and returns whether all row counts are as dumped. */
    public boolean finish(DatabaseAddress copy) throws SQLException {
        try (Connection connection = new Database(copy).openChecked();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(true);
            statement.execute("analyze");
            return LakeContents.read(connection).equals(contents);
        }
    }

    private void run(DatabaseAddress address, String program, List<String> arguments, Runnable watch)
            throws IOException {
        try (var client = new ClientPrograms(programs, address)) {
            client.await(client.start(program, arguments), watch);
        }
    }
}
