package datapunk.lake.app.cli.options;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a duration such as {@code 30m}, {@code 8h} or {@code 7d}. */
public final class DurationArgument {
    private static final Pattern DURATION = Pattern.compile("([1-9][0-9]{0,5})([mhd])");

    private DurationArgument() {}

    /** The duration, or a {@link UsageException}. */
    public static Duration parse(String text) {
        Matcher parts = DURATION.matcher(text);
        if (!parts.matches()) {
            throw new UsageException(
                    "Invalid duration \"" + text + "\". Use minutes, hours or days, such as 30m, 8h or 7d.");
        }
        long amount = Long.parseLong(parts.group(1));
        return switch (parts.group(2)) {
            case "m" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            default -> Duration.ofDays(amount);
        };
    }
}
