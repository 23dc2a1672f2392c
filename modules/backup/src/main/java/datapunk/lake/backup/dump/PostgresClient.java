package datapunk.lake.backup.dump;

import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.ServerSearch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code pg_dump} and {@code pg_restore} for one database. */
public final class PostgresClient {
    /** From this version on, {@code pg_restore} sets a parameter that older servers reject. */
    private static final int TRANSACTION_TIMEOUT_SINCE = 17;

    private static final int EXTENSION_OPTION_SINCE = 14;

    /** The settings at the beginning of a script take less. */
    private static final int SCRIPT_HEAD_BYTES = 4096;

    private final ServerSearch.Client client;
    private final int server;
    private final DatabaseAddress address;

    private PostgresClient(ServerSearch.Client client, int server, DatabaseAddress address) {
        this.client = client;
        this.server = server;
        this.address = address;
    }

    /**
     * The programs for the server of this connection.
     *
     * @param atLeast the oldest version that can read the dump at hand; 0 if there is none
     * @throws datapunk.lake.bus.FaultException when none of that version or a newer one is installed
     */
    public static PostgresClient of(Connection connection, DatabaseAddress address, int atLeast) throws SQLException {
        int server = connection.getMetaData().getDatabaseMajorVersion();
        return new PostgresClient(find(Math.max(server, atLeast)), server, address);
    }

    /** Runs a read-only {@code psql} on the terminal of this process and returns its exit code. */
    public static int psql(DatabaseAddress address, List<String> arguments) throws IOException {
        Path bin = ServerSearch.ofThisMachine()
                .client(0)
                .orElseThrow(() -> ClientPrograms.failure("psql was not found. Install the PostgreSQL client, or set "
                        + ServerSearch.PG_BIN + " to its bin folder."))
                .bin();
        var builder = new ProcessBuilder(bin.resolve("psql").toString()).inheritIO();
        builder.command().addAll(arguments);
        try (var programs = new ClientPrograms(bin, address)) {
            programs.connect(builder);
            builder.environment().put("PGOPTIONS", "-c default_transaction_read_only=on");
            return builder.start().onExit().join().exitValue();
        }
    }

    /** The programs of this major version or the next newer one. */
    public static ServerSearch.Client find(int major) {
        String named = System.getenv().getOrDefault(ServerSearch.PG_BIN, "");
        return ServerSearch.ofThisMachine()
                .client(major)
                .orElseThrow(() ->
                        ClientPrograms.failure("Backup and restore require pg_dump and pg_restore from PostgreSQL "
                                + major + " or newer, which were not found "
                                + (named.isEmpty() ? "on this machine" : "in " + named) + ". Install postgresql-client-"
                                + major + " (from apt.postgresql.org if your system lacks it), or set "
                                + ServerSearch.PG_BIN + " to the folder that contains them."));
    }

    /**
     * Writes the lake's part of the database into a folder, which must not exist. PostgreSQL forces it to disk.
     *
     * @param snapshot from {@code pg_export_snapshot()}; only what it sees is written
     * @param watch runs a few times a second; if it throws, the program is ended
     */
    public void dump(Path to, DumpScope scope, String snapshot, Runnable watch) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("--format=directory", "--compress=1", "--snapshot=" + snapshot, "--file=" + to));
        words.addAll(List.of("--no-owner", "--no-privileges", "--exclude-table-data=*.spatial_ref_sys"));
        words.addAll(scope.arguments(client.major() >= EXTENSION_OPTION_SINCE));
        try (var programs = programs()) {
            programs.await(programs.start("pg_dump", words), watch);
        }
    }

    /** Dumps only the definitions, to nowhere: fails if {@code pg_dump} cannot connect or may not read a table. */
    void tryDump(DumpScope scope) throws IOException {
        List<String> words = new ArrayList<>(List.of("--schema-only", "--no-sync", "--file=/dev/null"));
        words.add("--lock-wait-timeout=60s");
        words.addAll(scope.arguments(false));
        try (var programs = programs()) {
            programs.await(programs.start("pg_dump", words), () -> {});
        }
    }

    /** What a dump holds. */
    public DumpContents contents(Path dump) throws IOException {
        try (var programs = programs()) {
            Path list = programs.file("list", "");
            programs.await(
                    programs.start("pg_restore", List.of("--list", "--file=" + list, dump.toString())), () -> {});
            return DumpContents.parse(Files.readAllLines(list, StandardCharsets.ISO_8859_1));
        }
    }

    /**
     * Reads a dump into a database without tables.
     *
     * @param entries the lines of its table of contents that are restored
     * @param jobs 1 to do it in one transaction, so that the database is as before if it fails; more to do it faster
     */
    public void restore(Path from, List<String> entries, int jobs, Runnable watch) throws IOException {
        try (var programs = programs()) {
            List<String> words = new ArrayList<>(List.of("--no-owner", "--no-privileges", "--no-comments"));
            words.add("--use-list=" + programs.file("list", String.join("\n", entries) + "\n"));
            if (client.major() >= TRANSACTION_TIMEOUT_SINCE && server < TRANSACTION_TIMEOUT_SINCE) {
                words.addAll(List.of("--single-transaction", "--file=-", from.toString()));
                restoreAsScript(programs, words, watch);
            } else {
                words.add(jobs == 1 ? "--single-transaction" : "--jobs=" + jobs);
                words.addAll(List.of("--exit-on-error", "--dbname=", from.toString()));
                programs.await(programs.start("pg_restore", words), watch);
            }
        }
    }

    /** Pipes the script into {@code psql}. It ends with its commit, so a script that is cut off changes nothing. */
    private static void restoreAsScript(ClientPrograms programs, List<String> words, Runnable watch)
            throws IOException {
        Process psql = programs.start(
                "psql", List.of("--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "--output=/dev/null", "--file=-"));
        Process script = programs.start("pg_restore", words);
        Thread.ofPlatform().daemon().name("lake-restore").start(() -> {
            try (InputStream in = script.getInputStream();
                    OutputStream out = psql.getOutputStream()) {
                out.write(new String(in.readNBytes(SCRIPT_HEAD_BYTES), StandardCharsets.ISO_8859_1)
                        .replace("\nSET transaction_timeout = 0;\n", "\n")
                        .getBytes(StandardCharsets.ISO_8859_1));
                in.transferTo(out);
            } catch (IOException _) {
                script.destroy(); // one of the two has ended, and its exit code says why
            }
        });
        programs.await(psql, watch);
        programs.await(script, watch);
    }

    private ClientPrograms programs() throws IOException {
        return new ClientPrograms(client.bin(), address);
    }
}
