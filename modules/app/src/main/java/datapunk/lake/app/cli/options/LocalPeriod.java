package datapunk.lake.app.cli.options;

import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.Terminal;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments DATE FROM TO, in the local time of where the user was. */
public final class LocalPeriod {
    @Spec(Spec.Target.MIXEE)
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

    /**
     * A period in a known zone.
     *
     * @param end exclusive
     * @param words the period for a message
     */
    public record Resolved(Instant start, Instant end, ZoneId zone, String words) {}

    /** Valid arguments whose zone may still be unknown. */
    public record Parsed(LocalDateTime start, LocalDateTime end, Optional<ZoneId> zone, String words) {
        /** Looks up the zone unless it was given, and says so if it has to use the computer's. */
        public Resolved resolve(LakeClient lake, Terminal out) {
            LocalDateTime middle = start.plus(Duration.between(start, end).dividedBy(2));
            Optional<ZoneId> known = zone.or(() -> lake.zoneAt(middle)).or(() -> diaryZone(lake, start.toLocalDate()));
            ZoneId in = known.orElseGet(ZoneId::systemDefault);
            if (known.isEmpty()) {
                out.say("No position is known around that day, so this computer's time zone applies. Choose another"
                        + " with --zone.");
            }
            return new Resolved(
                    start.atZone(in).toInstant(), end.atZone(in).toInstant(), in, words + " (" + in.getId() + ")");
        }
    }

    /**
     * Validates the arguments.
     *
     * @param endDate the day of TO, if it is not DATE
     */
    public Parsed parse(@Nullable String endDate) {
        LocalDateTime start = time(date(date), from);
        LocalDateTime end = time(date(endDate == null ? date : endDate), to);
        String until = endDate == null ? to : endDate + " " + to;
        if (!start.isBefore(end)) {
            throw new CommandException(until + " is not later than " + from + ".");
        }
        return new Parsed(start, end, givenZone(), date + " from " + from + " to " + until);
    }

    /** Parses a date argument. */
    public static LocalDate date(String text) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeException e) {
            throw new CommandException("Invalid date \"" + text + "\". Use YYYY-MM-DD.");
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
