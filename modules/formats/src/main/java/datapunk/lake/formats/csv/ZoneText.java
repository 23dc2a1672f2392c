package datapunk.lake.formats.csv;

import datapunk.lake.formats.activity.TimeZones;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Understands a time zone as tables write it. */
public final class ZoneText {
    private static final Pattern OFFSET = Pattern.compile(
            "(?i)(?:UTC|GMT)? ?([+\\-\u2212]|(?=\\d\\d?:))(\\d\\d?(?=:|$)|\\d\\d):?(00|15|30|45)?(?::00)?");
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,8}([.,]\\d{1,2})?");
    private static final Pattern REGION = Pattern.compile("(?<![A-Za-z])[A-Za-z]++(?:/[A-Za-z0-9_+-]++)++");

    private static final int QUARTER_HOUR = 900;
    private static final int MAX_SECONDS = 14 * 3600;

    private ZoneText() {}

    /**
     * The zones that a text may mean, the most likely first; empty if it is unknown. It may be a name such as {@code
     * Europe/Berlin}, {@code CEST} or {@code Pacific Standard Time}, or an offset such as {@code +02:00} or {@code UTC+2}.
     */
    public static List<ZoneId> parse(String text) {
        Matcher offset = OFFSET.matcher(text);
        if (offset.matches()) {
            int minutes = Integer.parseInt(offset.group(2)) * 60
                    + (offset.group(3) == null ? 0 : Integer.parseInt(offset.group(3)));
            boolean west = !offset.group(1).isEmpty() && !offset.group(1).equals("+");
            return minutes * 60 > MAX_SECONDS
                    ? List.of()
                    : List.of(ZoneOffset.ofTotalSeconds((west ? -60 : 60) * minutes));
        }
        List<Integer> abbreviated = TimeZones.offsets(text.toUpperCase(Locale.ROOT));
        if (!abbreviated.isEmpty()) {
            return abbreviated.stream()
                    .<ZoneId>map(minutes -> ZoneOffset.ofTotalSeconds(60 * minutes))
                    .toList();
        }
        Matcher region = REGION.matcher(text);
        String name = region.find() ? region.group() : text;
        return ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(id -> List.of(ZoneId.of(id)))
                .orElseGet(() -> longName(text));
    }

    /**
     * The offsets that a bare number of hours, minutes, seconds or milliseconds may mean. Minutes may have the opposite
     * sign, as JavaScript writes them.
     */
    public static List<ZoneId> parseNumber(String text) {
        if (!NUMBER.matcher(text).matches()) {
            return List.of();
        }
        double number = Double.parseDouble(text.replace(',', '.'));
        for (double unit : new double[] {3600, 60, 1, 0.001}) {
            int seconds = (int) Math.rint(number * unit);
            if (Math.abs(number * unit) <= MAX_SECONDS && seconds % QUARTER_HOUR == 0) {
                ZoneId zone = ZoneOffset.ofTotalSeconds(seconds);
                return unit == 60 ? List.of(zone, ZoneOffset.ofTotalSeconds(-seconds)) : List.of(zone);
            }
        }
        return List.of();
    }

    private static List<ZoneId> longName(String text) {
        for (Locale locale : text.indexOf(' ') < 0 ? List.<Locale>of() : List.of(Locale.ENGLISH, Locale.GERMAN)) {
            try {
                return List.of(
                        ZoneId.from(DateTimeFormatter.ofPattern("zzzz", locale).parse(text)));
            } catch (DateTimeException _) {
                // Not a name in this language.
            }
        }
        return List.of();
    }
}
