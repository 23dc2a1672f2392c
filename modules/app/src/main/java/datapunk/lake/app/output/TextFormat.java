package datapunk.lake.app.output;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats numbers and durations, and fits text into lines. */
public final class TextFormat {
    private static final double MINUTE = 60;
    private static final double LONG = 90;
    private static final double THOUSAND = 1000;
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB");

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]");

    private TextFormat() {}

    /** A number with separated thousands. */
    public static String number(long n) {
        return String.format(Locale.ROOT, "%,d", n);
    }

    /** A number with its noun. @param one the noun in the singular; the plural has an s */
    public static String number(long n, String one) {
        return number(n) + " " + one + (n == 1 ? "" : "s");
    }

    /** A number of bytes in its largest unit, such as 1.2 GB. */
    public static String bytes(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= THOUSAND && unit < UNITS.size() - 1) {
            value /= THOUSAND;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", value, UNITS.get(unit));
    }

    /** A duration in seconds or minutes. */
    public static String seconds(double seconds) {
        return seconds < LONG
                ? String.format(Locale.ROOT, "%.1f s", seconds)
                : String.format(Locale.ROOT, "%d min %02d s", (long) (seconds / MINUTE), (long) (seconds % MINUTE));
    }

    /** The text without what a terminal would act on: control characters, line breaks and direction overrides. */
    public static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }

    /** The JSON on one line, with escapes for all characters that a terminal would act on. */
    public static String printableJson(JsonObject json) {
        return UNPRINTABLE
                .matcher(json.encode())
                .replaceAll(found ->
                        "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
    }

    /** The text on one line of at most this width, without control characters. */
    public static String line(String text, int width) {
        String plain = printable(text);
        int length = plain.codePointCount(0, plain.length());
        if (length <= width) {
            return plain;
        }
        int head = Math.max(0, width / 3);
        int tail = Math.max(0, width - head - 1);
        return plain.substring(0, plain.offsetByCodePoints(0, head)) + "…"
                + plain.substring(plain.offsetByCodePoints(plain.length(), -tail));
    }

    /** The text, wrapped between words. @param indent before each line, part of the width */
    public static List<String> wrap(String text, String indent, int width) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder(indent);
        for (String word : text.replaceAll("\\p{Cntrl}", " ").split(" ")) {
            if (line.length() > indent.length() && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(indent);
            }
            line.append(line.length() > indent.length() ? " " : "").append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    /** The rows as indented lines with aligned columns. */
    public static List<String> table(List<List<String>> rows) {
        int[] widths = IntStream.range(0, rows.isEmpty() ? 0 : rows.getFirst().size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .toArray();
        return rows.stream()
                .map(row -> IntStream.range(0, widths.length)
                        .mapToObj(column -> "  " + row.get(column)
                                + " ".repeat(widths[column] - row.get(column).length()))
                        .collect(Collectors.joining())
                        .stripTrailing())
                .toList();
    }
}
