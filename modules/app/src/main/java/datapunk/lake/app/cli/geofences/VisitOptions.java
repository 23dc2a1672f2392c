package datapunk.lake.app.cli.geofences;

import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.cli.options.ZoneArgument;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the visits to a geofence. */
final class VisitOptions {
    private static final int MAX_LIMIT = 1000;

    @Option(names = "--from", paramLabel = "DATE", description = "First day (YYYY-MM-DD, today or yesterday).")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "DATE", description = "Last day, inclusive.")
    private @Nullable String to;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone of dates and months. Default: this computer's.")
    private @Nullable String zone;

    @Option(names = "--limit", paramLabel = "N", description = "Visits to list, at most 1000. Default: 20.")
    private int limit = 20;

    @Option(names = "--offset", paramLabel = "N", description = "Skip this many of the newest visits.")
    private int offset;

    /** The query parameters of the API. */
    JsonObject toParameters() {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new UsageException("Invalid --limit \"" + limit + "\". Use 1 to " + MAX_LIMIT + ".");
        }
        if (offset < 0) {
            throw new UsageException("Invalid --offset \"" + offset + "\". Use 0 or more.");
        }
        Optional<LocalDate> first = Optional.ofNullable(from).map(DateArgument::parse);
        Optional<LocalDate> last = Optional.ofNullable(to).map(DateArgument::parse);
        if (first.isPresent() && last.isPresent() && last.get().isBefore(first.get())) {
            throw new UsageException("--to must not be before --from.");
        }
        ZoneId local = ZoneArgument.parse(zone);
        JsonObject parameters = JsonObject.of("zone", local.getId(), "limit", limit, "offset", offset);
        first.ifPresent(day -> parameters.put("from", day.atStartOfDay(local).toInstant()));
        last.ifPresent(
                day -> parameters.put("to", day.plusDays(1).atStartOfDay(local).toInstant()));
        return parameters;
    }
}
