package datapunk.lake.servers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Runs short commands and waits for their end. For platform threads. */
public final class Shell {
    private Shell() {}

    /** What a command printed (both streams) and how it ended; 127 when it could not be started. */
    public record Result(int status, String output) {
        /** Whether it succeeded. */
        public boolean ok() {
            return status == 0;
        }
    }

    /** Runs a program with its arguments. */
    public static Result run(List<String> command) {
        try {
            Process process = withoutServerVariables(new ProcessBuilder(command))
                    .redirectErrorStream(true)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .start();
            try (var in = process.getInputStream()) {
                String output = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                return new Result(process.waitFor(), output.strip());
            }
        } catch (IOException e) {
            return new Result(127, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerException("Interrupted while running " + command.getFirst() + ".", e);
        }
    }

    /** Runs a program with its arguments. */
    public static Result run(String... command) {
        return run(List.of(command));
    }

    /** Sends a signal by name (`INT`, `QUIT`, `TERM`); the shell's own kill is there even without procps. */
    static void signal(long pid, String name) {
        run("sh", "-c", "kill -" + name + " " + pid);
    }

    /** Removes variables that would change what the server's tools do (PGDATA, PGPORT, ...). */
    public static ProcessBuilder withoutServerVariables(ProcessBuilder builder) {
        builder.environment().keySet().removeIf(key -> key.startsWith("PG") || key.startsWith("LAKE_"));
        if (System.getProperty("os.name").startsWith("Mac")) {
            // Without a locale, PostgreSQL on macOS exits with "postmaster became multithreaded during startup".
            builder.environment().putIfAbsent("LC_ALL", "C");
        }
        return builder;
    }
}
