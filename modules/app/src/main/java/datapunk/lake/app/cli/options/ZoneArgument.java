package datapunk.lake.app.cli.options;

import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parses a time zone that is passed on to the API. */
public final class ZoneArgument {
    private ZoneArgument() {}

    /** The named zone, or else this computer's. The API takes only named zones, so a system zone like GMT+1 becomes UTC. */
    public static ZoneId parse(@Nullable String zone) {
        String name = Objects.requireNonNullElse(zone, ZoneId.systemDefault().getId());
        if (ZoneId.getAvailableZoneIds().contains(name)) {
            return ZoneId.of(name);
        }
        if (zone == null) {
            return ZoneId.of("UTC");
        }
        throw new UsageException("Invalid time zone \"" + zone + "\". Use a name such as Europe/Berlin.");
    }
}
