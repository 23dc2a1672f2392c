package datapunk.lake.backup.dump;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.pg.ConnectionOptions;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.DatabaseTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs client programs of PostgreSQL against one database. They get the password and the TLS options through their
 * environment, never as an argument. Closing ends those that still run and deletes their temporary files.
 */
final class ClientPrograms implements AutoCloseable {
    private static final long POLL_MILLIS = 200;
    private static final int LINES_OF_ERROR = 4;

    private final Path bin;
    private final DatabaseAddress address;
    private final Path work = Files.createTempDirectory("lake-pg-");
    private final Map<Process, String> started = new HashMap<>();

    ClientPrograms(Path bin, DatabaseAddress address) throws IOException {
        this.bin = bin;
        this.address = address;
    }

    /** A temporary file with this text, one byte for each character. */
    Path file(String name, String text) throws IOException {
        return Files.writeString(work.resolve(name), text, StandardCharsets.ISO_8859_1);
    }

    /** Starts a program; its standard input and output are pipes. */
    Process start(String program, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(bin.resolve(program).toString()));
        if (!arguments.contains("--list")) {
            command.add("--no-password");
        }
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).redirectError(log(program).toFile());
        connect(builder);
        try {
            Process process = builder.start();
            started.put(process, program);
            return process;
        } catch (IOException e) {
            throw failure("Cannot run " + program + ": " + e.getMessage());
        }
    }

    /** Makes a program connect to this database, whatever the environment of this process says. */
    void connect(ProcessBuilder builder) throws IOException {
        builder.environment().keySet().removeIf(name -> name.startsWith("PG") || name.startsWith("LAKE_"));
        builder.environment().putAll(environment());
    }

    private Map<String, String> environment() throws IOException {
        ConnectionOptions options = address.options();
        DatabaseTls tls = options.tls();
        Map<String, String> variables = new HashMap<>(Map.of(
                "PGHOST", address.bareHost(),
                "PGPORT", Integer.toString(address.port()),
                "PGDATABASE", address.database(),
                "PGUSER", address.user(),
                "PGPASSWORD", address.password(),
                "PGSSLMODE", tls.mode().value,
                "PGGSSENCMODE", "disable",
                "PGCHANNELBINDING", options.channelBinding(),
                "PGCONNECT_TIMEOUT", Integer.toString(options.connectSeconds())));
        // A file that does not exist keeps libpq from using its defaults, which the drivers do not use either.
        Path none = work.resolve("none");
        variables.put("PGSSLROOTCERT", (tls.verifies() ? file("root.crt", tls.trustedPem()) : none).toString());
        variables.put("PGSSLCERT", tls.certificate().orElse(none).toString());
        variables.put("PGSSLKEY", tls.key().orElse(none).toString());
        return variables;
    }

    /**
     * Waits for the end of a program.
     *
     * @param watch runs a few times a second
     * @throws FaultException when the program fails
     */
    void await(Process process, Runnable watch) throws IOException {
        String program = Objects.requireNonNull(started.get(process));
        try {
            while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                watch.run();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure("Interrupted while " + program + " was running.");
        }
        if (process.exitValue() != 0) {
            List<String> lines = new String(Files.readAllBytes(log(program)), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            throw failure(program + " failed on " + address + ": "
                    + String.join(" ", lines.subList(Math.max(0, lines.size() - LINES_OF_ERROR), lines.size())));
        }
    }

    /** The fault of a dump or restore. */
    static FaultException failure(String detail) {
        return Fault.outside("dump-failed", detail).exception();
    }

    private Path log(String program) {
        return work.resolve(program + ".log");
    }

    @Override
    public void close() throws IOException {
        started.keySet().forEach(Process::destroy);
        started.keySet().forEach(process -> process.onExit().join());
        try (Stream<Path> files = Files.list(work)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(work);
    }
}
