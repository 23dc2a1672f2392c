package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.cli.options.ZoneArgument;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select whole days in a time zone. */
final class DayRangeOptions {
    @Option(names = "--from", paramLabel = "DATE", description = "First day: YYYY-MM-DD, today or yesterday.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "DATE", description = "Last day, inclusive.")
    private @Nullable String to;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Time zone of dates. Default: this computer's.")
    private @Nullable String zone;

    ZoneId zone() {
        return ZoneArgument.parse(zone);
    }

    /** The API's {@code from} and {@code to}, each null if it was not given. */
    JsonObject parameters() {
        LocalDate first = from == null ? null : DateArgument.parse(from);
        LocalDate last = to == null ? null : DateArgument.parse(to);
        if (first != null && last != null && last.isBefore(first)) {
            throw new UsageException("--to (" + last + ") must not be before --from (" + first + ").");
        }
        ZoneId local = zone();
        return new JsonObject()
                .put("from", first == null ? null : start(first, local))
                .put("to", last == null ? null : start(last.plusDays(1), local));
    }

    private static String start(LocalDate day, ZoneId zone) {
        return day.atStartOfDay(zone).toInstant().toString();
    }
}
