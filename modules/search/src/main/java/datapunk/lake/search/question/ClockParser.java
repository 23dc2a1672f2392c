package datapunk.lake.search.question;

import datapunk.lake.search.syntax.NumberWords;
import java.time.LocalTime;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises a time of day in folded words. "At 3" is none, because it could be either half of the day. */
final class ClockParser {
    private static final String EARLY = "a\\.?m|in the morning|morgens|vormittags|fruh|am morgen|am vormittag";
    private static final String LATE =
            "p\\.?m|in the afternoon|in the evening|nachmittags|abends|mittags|am nachmittag|am abend";

    private static final Pattern TIME = Pattern.compile(
            "(?:(?<before>" + EARLY + "|" + LATE + "|nachts) )?(?<at>(?:(?:at|around|about|um|gegen) )+)?"
                    + "(?<half>half past |halb )?(?<hour>\\d\\d?)(?:[:.h](?<minute>[0-5]\\d))?(?<unit> ?(?:uhr|h)| o ?clock)?(?: ?(?<after>"
                    + EARLY + "|" + LATE + "|at night|nachts))?");

    private static final Pattern NOON = Pattern.compile("((at|around|um|gegen|am) )?(12 )?(noon|midday|mittags?)");

    private ClockParser() {}

    static Optional<LocalTime> parse(String words) {
        Matcher time = TIME.matcher(NumberWords.toDigits(words));
        if (!time.matches()) {
            return Optional.of(LocalTime.NOON).filter(_ -> NOON.matcher(words).matches());
        }
        int hour = Integer.parseInt(time.group("hour"));
        String part =
                Objects.requireNonNullElse(time.group("after"), Objects.requireNonNullElse(time.group("before"), ""));
        String unit = Objects.requireNonNullElse(time.group("unit"), "");
        boolean isPlain = words.contains(":")
                || unit.contains("h")
                || (time.group("at") != null && (hour > 12 || time.group("minute") != null));
        // In German, "am" begins the date that follows.
        boolean isGerman =
                part.equals("am") && (words.matches("(am|um|gegen) .*") || unit.contains("uhr") || hour > 12);
        if (hour > 23 || isGerman || (part.isEmpty() && !isPlain)) {
            return Optional.empty();
        }
        // "Halb zwölf" is half past eleven.
        hour = Math.floorMod(hour - ("halb ".equals(time.group("half")) ? 1 : 0), 24);
        String minute = Objects.requireNonNullElse(time.group("minute"), time.group("half") == null ? "0" : "30");
        if (!part.isEmpty() && hour <= 12) {
            hour = (hour % 12) + (isAfterNoon(hour % 12, part) ? 12 : 0);
        }
        return Optional.of(LocalTime.of(hour, Integer.parseInt(minute)));
    }

    private static boolean isAfterNoon(int hour, String part) {
        return switch (part) {
            case "mittags" -> hour < 6;
            case "nachts", "at night" -> hour > 6;
            default -> part.matches(LATE);
        };
    }
}
