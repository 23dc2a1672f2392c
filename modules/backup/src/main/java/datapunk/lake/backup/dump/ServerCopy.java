package datapunk.lake.backup.dump;

import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.Statements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Copies all roles and databases of a managed server to an empty one. Each watch runs often, and may throw. */
public final class ServerCopy {
    private static final String JOBS =
            "--jobs=" + Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 4);

    /** Stays in place while the others are replaced. */
    private static final String TEMPLATE = "template1";

    private final Path programs;
    private final Path folder;
    private final List<Dump> dumps = new ArrayList<>();

    private record Dump(String database, Path folder, DatabaseChecksums checksums) {}

    /** Uses the client programs of the target's version, and an empty temporary folder. */
    public ServerCopy(Path programs, Path folder) {
        this.programs = programs;
        this.folder = folder;
    }

    /** Dumps a server that nobody writes to. */
    public void dump(DatabaseAddress source, Runnable watch) throws IOException, SQLException {
        run(source, watch, "pg_dumpall", "--roles-only", "--no-sync", "--file=" + roles());
        String script = Files.readString(roles());
        Files.writeString(roles(), script.replace("\nCREATE ROLE " + source.user() + ";\n", "\n"));
        for (String name : listDatabases(source)) {
            Path target = folder.resolve(Integer.toString(dumps.size()));
            DatabaseAddress database = select(source, name);
            run(
                    database,
                    watch,
                    "pg_dump",
                    "--format=directory",
                    "--compress=1",
                    "--no-sync",
                    JOBS,
                    "--file=" + target);
            dumps.add(new Dump(name, target, DatabaseChecksums.read(database, watch)));
        }
    }

    /** Loads the dumps, and gathers the planner's statistics. */
    public void load(DatabaseAddress target, Runnable watch) throws IOException {
        DatabaseAddress server = select(target, TEMPLATE);
        run(server, watch, "psql", "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "--file=" + roles());
        for (Dump dump : dumps) {
            run(
                    server,
                    watch,
                    "pg_restore",
                    "--create",
                    "--clean",
                    "--if-exists",
                    "--exit-on-error",
                    JOBS,
                    "--dbname=",
                    dump.folder().toString());
            run(select(target, dump.database()), watch, "psql", "--no-psqlrc", "--quiet", "--command=analyze");
        }
    }

    /** Fails unless the target has exactly the rows of the source. Returns their number. */
    public long verify(DatabaseAddress target, Runnable watch) throws SQLException {
        for (Dump dump : dumps) {
            List<String> differences =
                    dump.checksums().findDifferences(DatabaseChecksums.read(select(target, dump.database()), watch));
            if (!differences.isEmpty()) {
                throw ClientPrograms.failure("The copy of the database " + dump.database()
                        + " differs from the original in " + String.join(", ", differences) + ".");
            }
        }
        return dumps.stream().mapToLong(dump -> dump.checksums().rows()).sum();
    }

    private Path roles() {
        return folder.resolve("roles.sql");
    }

    private static List<String> listDatabases(DatabaseAddress server) throws SQLException {
        try (Connection connection = new Database(server).open()) {
            return Statements.inline(connection)
                    .queryList(
                            "select datname::text from pg_database where datname not in ('template0', 'template1')",
                            String.class);
        }
    }

    private static DatabaseAddress select(DatabaseAddress server, String database) {
        return new DatabaseAddress(server.host(), server.port(), database, server.user(), server.password());
    }

    private void run(DatabaseAddress address, Runnable watch, String program, String... arguments) throws IOException {
        try (var client = new ClientPrograms(programs, address)) {
            client.await(client.start(program, List.of(arguments)), watch);
        }
    }
}
