package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.media.CopyNotice;
import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.Locations;
import datapunk.lake.app.cli.options.RootFolderCheck;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.client.MapLink;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.LedgerPrinter;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.Logs;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.app.run.StartMode;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.app.run.Version;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.servers.FolderLock;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Imports files and folders. */
@Command(
        name = "import",
        description = {
            "Import files and folders: Google Takeout (zip, tgz or extracted), Records.json, Timeline,"
                    + " GPX and more.",
            "Formats are detected by content, not by file name. Importing the same data again changes" + " nothing.",
            "The lake keeps a copy of archives and single files. Folders stay in place."
        })
public final class ImportCommand implements Callable<Integer> {
    private static final int NANOS_BETWEEN_LOOKS = 100_000_000;
    private static final int MOST_LOOKS = 1200;

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|FOLDER",
            description = "Files or folders to import, or s3:// or gs:// URLs of objects or prefixes.")
    private List<String> paths = List.of();

    @Option(
            names = "--without",
            split = ",",
            paramLabel = "KIND",
            description = {
                "Skip these kinds of data (comma-separated): " + KindSelection.HELP
                        + ". To add them later, import again without this option."
            })
    private List<String> without = List.of();

    @Option(names = "--report", description = "Print the full report, with the counts of each file.")
    private boolean report;

    @Mixin
    private KeepFlag keep = new KeepFlag();

    @Mixin
    private ReadFlags readFlags = new ReadFlags();

    private Map<String, String> readOptions = Map.of();

    @Override
    public Integer call() {
        readOptions = readFlags.values();
        for (String location : paths) {
            Path path = Path.of(location);
            if (Locations.url(location).isEmpty() && !Files.isReadable(path)) {
                throw new CommandException((Files.exists(path) ? "Cannot read " : "No such file or folder: ") + path);
            }
        }
        Optional<RunningProcess> running = awaitStart();
        return running.map(this::loadInto).orElseGet(this::loadAlone);
    }

    /** The running lake, if any. One that is just starting is waited for. */
    private Optional<RunningProcess> awaitStart() {
        Path data = options.config().data();
        Optional<RunningProcess> running = options.process();
        if (running.isEmpty() && FolderLock.isHeld(data)) {
            options.terminal().say("Waiting for the lake in " + data + " to start.");
            for (int i = 0; i < MOST_LOOKS && running.isEmpty() && FolderLock.isHeld(data); i++) {
                LockSupport.parkNanos(NANOS_BETWEEN_LOOKS);
                running = options.process();
            }
        }
        return running;
    }

    private int loadInto(RunningProcess process) {
        try (var lake = options.connect(process)) {
            int code = load(lake, false);
            if (!options.json && AccountOption.selected().isEmpty()) {
                printLink(process, lake);
            }
            return code;
        }
    }

    /** The import has ended, so a link that cannot be made is no failure. */
    private void printLink(RunningProcess process, LakeClient lake) {
        try {
            MapLink.ask(process, lake).print(options.terminal());
        } catch (LakeClientException e) {
            options.terminal().say("  Get a link to your map with: " + CommandName.with("link"));
        }
    }

    /** Starts a lake only for this import. */
    private int loadAlone() {
        LakeConfig config = options.config().onPort(0);
        Terminal out = options.terminal();
        RootFolderCheck.checkStart(config);
        Logs.toFiles(config, StartMode.FIRST);
        out.say("No lake is running. Starting one for this import.");
        try (var lake = RunningLake.start(config, StartMode.TEMPORARY, Version.text(), new StepPrinter(out::say));
                var shutdownHook = new ShutdownHook(lake::close)) {
            lake.token().ifPresent(token -> out.say("  Your access token, shown only this once: " + token));
            RunningProcess runningProcess = lake.process();
            try (var client = options.connect(runningProcess)) {
                int code = load(client, true);
                out.say("");
                out.say("  View it on your map with: " + CommandName.with("up"));
                return code;
            }
        }
    }

    private int load(LakeClient lake, boolean isLakeEnding) {
        Terminal out = options.terminal();
        JsonObject ended = new ImportRun(
                        lake, out, isLakeEnding ? ImportRun.CONTINUES_AT_START : ImportRun.continuesInLake())
                .follow(client -> client.startImportOf(
                        paths.stream().map(Locations::absolute).toList(), without, readOptions, keep.getChoice()));
        JsonObject ledger = new FileWait(lake, out).await(ended, isLakeEnding);
        if (report) {
            LedgerPrinter.printReport(out, ledger);
        } else {
            LedgerPrinter.printSummary(out, ledger);
        }
        CopyNotice.of(ledger).ifPresent(out::say);
        if (without.contains("money")) {
            out.say("Statements that are PDFs, scans or attached to emails stay as files, without their text."
                    + " To list those that are documents: "
                    + CommandName.with("remove money " + ImportIds.abbreviated(ledger.getString("id"))));
        }
        if (options.json) {
            System.out.println(LedgerPrinter.json(ledger).encode());
        }
        return LedgerPrinter.anyUnreadable(ledger) ? 1 : 0;
    }
}
