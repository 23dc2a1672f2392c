package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.DeletionText;
import datapunk.lake.app.output.Terminal;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Permanently deletes the positions of a part of a day. */
@Command(
        name = "delete",
        description = {
            "Permanently delete where you were during part of a day. Later imports leave it out.",
            "Without --yes it shows what would go. An uploaded file that contains these positions is removed if it has"
                    + " only location data, and kept if it has anything else."
        })
final class DeleteCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "DATE", description = "The day, such as 2019-10-12.")
    private String date = "";

    @Parameters(index = "1", paramLabel = "FROM", description = "The local time where you were, such as 18:30.")
    private String from = "";

    @Parameters(index = "2", paramLabel = "TO", description = "A later time; 24:00 is the end of the day.")
    private String to = "";

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone of FROM and TO. Default: from that day's positions.")
    private @Nullable String zone;

    @Option(names = "--keep-originals", description = "Keep all uploaded files, though they contain the positions.")
    private boolean keepOriginals;

    @Option(
            names = "--drop-originals",
            description =
                    "Remove every uploaded file that contains the positions, with its photos, emails and all else.")
    private boolean dropOriginals;

    @Option(names = "--yes", description = "Delete without asking. This cannot be undone.")
    private boolean yes;

    @Override
    public Integer call() {
        if (keepOriginals && dropOriginals) {
            throw new ParameterException(spec.commandLine(), "Use either --keep-originals or --drop-originals.");
        }
        LocalDate day = LifeCommands.parse(date);
        LocalDateTime start = time(day, from);
        LocalDateTime end = time(day, to);
        if (!start.isBefore(end)) {
            throw new CommandException(to + " is not later than " + from + ".");
        }
        Optional<ZoneId> given = givenZone();
        Terminal out = options.terminal();
        try (var lake = options.requireRunning()) {
            LocalDateTime middle = start.plus(Duration.between(start, end).dividedBy(2));
            Optional<ZoneId> known = given.or(() -> lake.zoneAt(middle)).or(() -> diaryZone(lake, day));
            ZoneId in = known.orElseGet(ZoneId::systemDefault);
            if (known.isEmpty()) {
                out.say("No position is known around that day, so this computer's time zone applies. Choose another"
                        + " with --zone.");
            }
            JsonObject deletion = JsonObject.of(
                    "start", start.atZone(in).toInstant().toString(),
                    "end", end.atZone(in).toInstant().toString(),
                    "zone", in.getId(),
                    "originals", keepOriginals ? "keep" : dropOriginals ? "drop" : "auto");
            String period = date + " from " + from + " to " + to + " (" + in.getId() + ")";
            if (!yes) {
                confirm(period, lake.previewDeletion(deletion), out);
            }
            JsonObject deleted = lake.delete(deletion);
            DeletionText.result(period, deleted).forEach(out::say);
            if (options.json) {
                System.out.println(deleted.encode());
            }
            return 0;
        }
    }

    private void confirm(String period, JsonObject preview, Terminal out) {
        DeletionText.preview(period, preview).forEach(out::say);
        if (options.json) {
            System.out.println(preview.put("preview", true).encode());
        }
        if (!options.canAsk()) {
            throw new CommandException("Nothing was deleted. Add --yes to delete " + period + "; it cannot be undone.");
        }
        if (!options.confirms("Delete permanently?")) {
            throw new CommandException("Nothing was deleted.");
        }
    }

    /** A long stay may cover a day that has no position of its own. */
    private static Optional<ZoneId> diaryZone(LakeClient lake, LocalDate day) {
        return lake.life("diary", day, day.plusDays(1)).getJsonArray("diary").stream()
                .findFirst()
                .map(known -> ZoneId.of(((JsonObject) known).getString("zone")));
    }

    private Optional<ZoneId> givenZone() {
        try {
            return Optional.ofNullable(zone).map(ZoneId::of);
        } catch (DateTimeException e) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid time zone \"" + zone + "\". Use a name such as Europe/Berlin.", e);
        }
    }

    private static LocalDateTime time(LocalDate day, String time) {
        try {
            return time.equals("24:00") ? day.plusDays(1).atStartOfDay() : day.atTime(LocalTime.parse(time));
        } catch (DateTimeException e) {
            throw new CommandException("Invalid time \"" + time + "\". Use HH:MM, such as 18:30.");
        }
    }
}
