package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.LocalPeriod;
import datapunk.lake.app.output.DeletionText;
import datapunk.lake.app.output.Terminal;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Permanently deletes the positions of a part of a day. */
@Command(
        name = "delete",
        description = {
            "Permanently delete your location data for part of a day. Later imports skip it.",
            "An uploaded file that contains these points is rewritten without them. Your own files are never changed."
        })
final class DeleteCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private LocalPeriod arguments = new LocalPeriod();

    @Option(names = "--keep-originals", description = "Keep the uploaded files as they are, with the points.")
    private boolean keepOriginals;

    @Option(
            names = "--drop-originals",
            description =
                    "Remove every uploaded file that contains the points, after saving its photos, videos, documents and emails.")
    private boolean dropOriginals;

    @Mixin
    private DeletionGuard guard = new DeletionGuard();

    @Override
    public Integer call() {
        if (keepOriginals && dropOriginals) {
            throw new ParameterException(spec.commandLine(), "Use either --keep-originals or --drop-originals.");
        }
        LocalPeriod.Parsed parsed = arguments.parse(null);
        Terminal out = options.terminal();
        try (var lake = options.requireRunning()) {
            LocalPeriod.Resolved resolved = parsed.resolve(lake, out);
            JsonObject deletion = JsonObject.of(
                    "start", resolved.start().toString(),
                    "end", resolved.end().toString(),
                    "zone", resolved.zone().getId(),
                    "originals", keepOriginals ? "keep" : dropOriginals ? "drop" : "auto");
            String period = resolved.words();
            guard.confirm(options, () -> {
                JsonObject preview = lake.previewDeletion(deletion);
                DeletionText.preview(period, preview).forEach(out::say);
                return preview;
            });
            JsonObject deleted = lake.delete(deletion);
            DeletionText.result(period, deleted).forEach(out::say);
            if (options.json) {
                System.out.println(deleted.encode());
            }
            return 0;
        }
    }
}
