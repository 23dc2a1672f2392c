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

    @Parameters(index = "0", paramLabel = "DATE", description = "YYYY-MM-DD, today or yesterday.")
    private String date = "";

    @Parameters(index = "1", paramLabel = "FROM", description = "Start in local time at your location, such as 18:30.")
    private String from = "";

    @Parameters(index = "2", paramLabel = "TO", description = "End time. 24:00 is the end of the day.")
    private String to = "";

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone of FROM and TO. Default: from that day's location.")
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
                out.say("No location data around that day, so this computer's time zone is used. Override it with"
                        + " --zone.");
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
        LocalDate first = DateArgument.parse(date);
        LocalDate last = endDate == null ? first : DateArgument.parse(endDate);
        LocalDateTime start = time(first, from);
        LocalDateTime end = time(last, to);
        String until = endDate == null ? to : last + " " + to;
        if (!start.isBefore(end)) {
            throw new UsageException("The end (" + until + ") must be later than the start (" + from + ").");
        }
        return new Parsed(start, end, givenZone(), first + " from " + from + " to " + until);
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
            throw new UsageException("Invalid time \"" + time + "\". Use HH:MM, such as 18:30.");
        }
    }
}
