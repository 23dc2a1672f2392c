package datapunk.lake.app.cli;

import datapunk.lake.app.cli.imports.ImportRun;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.LedgerPrinter;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.app.run.SampleFile;
import datapunk.lake.app.run.StartMode;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.sample.life.SamplePeriod;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Starts the lake, imports the sample and shows the map. */
@Command(
        name = "demo",
        description = "Start the server and import eleven years of sample data, up to now.",
        footer = "Remove the sample data in the web interface, or with the undo command.")
final class DemoCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Option(names = "--exit", description = "Stop after importing the sample data.")
    private boolean exit;

    @Option(
            names = "--end",
            paramLabel = "DATE",
            description = "End the sample on this day, so that it is the same on every machine: 2025-12-31 or later.")
    private @Nullable LocalDate end;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private int code;

    @Override
    public Integer call() throws InterruptedException {
        LakeConfig config = options.config().opened();
        SampleFile sample = end == null ? new SampleFile(config.data()) : chooseFixed(config.data(), end);
        if (Files.notExists(config.data())) {
            sample.generateInBackground();
        }
        UpCommand.serve(config, StartMode.FIRST, options, lake -> importSample(lake, sample), exit);
        return code;
    }

    private SampleFile chooseFixed(Path data, LocalDate lastDay) {
        LocalDate earliest = SamplePeriod.FIXED.lastDay();
        if (lastDay.isBefore(earliest) || lastDay.isAfter(LocalDate.now(ZoneId.systemDefault()))) {
            throw new ParameterException(spec.commandLine(), "--end must lie between " + earliest + " and today.");
        }
        var sample = new SampleFile(data, SamplePeriod.until(lastDay));
        sample.findExisting().ifPresent(archive -> {
            throw new ParameterException(
                    spec.commandLine(),
                    "The sample " + archive + " exists already and keeps its end. Leave out --end, or set LAKE_DATA"
                            + " to a new folder.");
        });
        return sample;
    }

    private void importSample(RunningLake lake, SampleFile sample) {
        Terminal out = options.terminal();
        RunningProcess runningProcess = lake.process();
        try (var client = new LakeClient(runningProcess.url(), runningProcess.key())) {
            out.say("");
            JsonObject ledger = known(client).orElseGet(() -> {
                out.say("Importing eleven years of sample data");
                new StepPrinter(out::say).run("sample archive generated", sample::get);
                return new ImportRun(client, out, ImportRun.CONTINUES_AT_START).follow(started -> {
                    String id = started.startSample();
                    out.say("  Watch the import at " + runningProcess.address());
                    return id;
                });
            });
            LedgerPrinter.printSummary(out, ledger);
            code = LedgerPrinter.anyUnreadable(ledger) ? 1 : 0;
            if (options.json) {
                System.out.println(LedgerPrinter.json(ledger).encode());
            } else if (!exit) {
                suggestQuestions(client, out);
            }
        }
    }

    private static void suggestQuestions(LakeClient client, Terminal out) {
        List<String> questions;
        try {
            questions = client.suggestQuestions();
        } catch (LakeClientException e) { // The sample is imported, so the server must keep running.
            out.say("Cannot suggest questions yet. " + e.getMessage());
            return;
        }
        out.say("");
        out.say("Questions to try, in the search box or with " + CommandName.typed() + " search \"QUESTION\":");
        questions.forEach(question -> out.say("  " + question));
        out.say("After an import, search needs some seconds before it can answer them.");
    }

    /** The import of the sample, if it is in the lake already. */
    private static Optional<JsonObject> known(LakeClient client) {
        return client.imports().stream()
                .map(JsonObject.class::cast)
                .filter(ledger -> ledger.getBoolean("sample")
                        && ledger.getString("status").equals("done"))
                .findFirst();
    }
}
