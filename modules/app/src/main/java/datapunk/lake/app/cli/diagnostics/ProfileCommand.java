package datapunk.lake.app.cli.diagnostics;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.DiagnosticsClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.bus.monitor.DiagnosticsApi;
import datapunk.lake.monitor.profile.ProfileSummary;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Records a profile of the running server. */
@Command(
        name = "profile",
        description = "Profile the running server with Java Flight Recorder, and show its busiest methods.")
public final class ProfileCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Parameters(
            paramLabel = "SECONDS",
            description = "How long to record, from 1 to " + DiagnosticsApi.MAX_PROFILE_SECONDS + ".")
    private int seconds;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "New file for the recording (default: in profiles in the data folder).")
    private Optional<Path> output = Optional.empty();

    @Override
    public Integer call() throws IOException {
        if (seconds < 1 || seconds > DiagnosticsApi.MAX_PROFILE_SECONDS) {
            throw new UsageException(
                    "SECONDS must be from 1 to " + DiagnosticsApi.MAX_PROFILE_SECONDS + ", not " + seconds + ".");
        }
        Terminal out = options.terminal();
        Path file;
        try (var lake = options.requireRunning()) {
            file = target();
            if (!options.json) {
                out.say("Recording for " + seconds + " s. Do what is slow now.");
            }
            save(new DiagnosticsClient(lake).profile(seconds), file);
        }
        ProfileSummary summary = ProfileSummary.of(file);
        if (options.json) {
            System.out.println(json(file, summary).encode());
        } else {
            print(out, file, summary);
        }
        return 0;
    }

    /** Checked before the recording, which may take minutes. */
    private Path target() throws IOException {
        if (output.isEmpty()) {
            String time =
                    Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");
            return Files.createDirectories(options.config().data().resolve("profiles"))
                    .resolve(time + ".jfr");
        }
        Path file = output.get().toAbsolutePath();
        if (Files.exists(file)) {
            throw new UsageException(file + " already exists. Choose another name.");
        }
        Path folder = file.resolveSibling(".").normalize();
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            throw new UsageException("Cannot write to the folder " + folder + ".");
        }
        return file;
    }

    private static void save(byte[] recording, Path file) {
        try {
            Files.write(file, recording, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new CommandException("Cannot write " + file + ": " + e.getMessage());
        }
    }

    private static void print(Terminal out, Path file, ProfileSummary summary) {
        out.say(
                summary.samples() == 0
                        ? "No Java code was running."
                        : "Share of " + summary.samples() + " samples, including library calls:");
        for (ProfileSummary.Method method : summary.methods()) {
            out.say(String.format(
                    Locale.ROOT, "%6.1f%%  %s", 100.0 * method.samples() / summary.samples(), method.name()));
        }
        out.say("Garbage collection paused the server for "
                + summary.garbageCollection().toMillis() + " ms.");
        out.say("Saved " + file + ". Open it with JDK Mission Control or jfr view.");
    }

    private static JsonObject json(Path file, ProfileSummary summary) {
        var methods = new JsonArray();
        summary.methods()
                .forEach(method -> methods.add(JsonObject.of("name", method.name(), "samples", method.samples())));
        return JsonObject.of(
                "file",
                file.toString(),
                "samples",
                summary.samples(),
                "methods",
                methods,
                "gc_pause_millis",
                summary.garbageCollection().toMillis());
    }
}
