package datapunk.lake.edge;

import io.github.bucket4j.Bandwidth;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** So many requests may come at once; what was used up comes back evenly within the window. */
public record Rate(long requests, Duration window) {
    private static final Pattern TEXT = Pattern.compile("([1-9][0-9]{0,8}) */ *([1-9][0-9]{0,3})?([smh])");

    /**
     * Reads a rate such as {@code 600/10m} or {@code 5/s}.
     *
     * @return empty for {@code off}
     * @throws IllegalArgumentException with a sentence that names the setting
     */
    public static Optional<Rate> parse(String setting, String text) {
        if (text.equals("off")) {
            return Optional.empty();
        }
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Invalid " + setting + " \"" + text
                    + "\". Use requests per period, such as 5/s, 600/10m or 1000/h, or off.");
        }
        String units = parts.group(2) == null ? "1" : parts.group(2);
        return Optional.of(new Rate(Long.parseLong(parts.group(1)), Duration.parse("PT" + units + parts.group(3))));
    }

    Bandwidth bandwidth() {
        return Bandwidth.builder()
                .capacity(requests)
                .refillGreedy(requests, window)
                .build();
    }
}
