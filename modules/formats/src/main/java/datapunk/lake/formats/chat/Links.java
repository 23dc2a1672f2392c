package datapunk.lake.formats.chat;

import datapunk.lake.model.MapLinks;
import datapunk.lake.model.Shape;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds web addresses in the text of a message, and the location in those of maps. */
public final class Links {
    private static final int MAX_LINKS = 100;
    private static final int MAX_LENGTH = 4096;
    private static final String DEGREES = "(-?\\d{1,3}\\.\\d{2,20})";
    private static final String LAT = "(?<lat>" + DEGREES + ")";
    private static final String LON = "(?<lon>" + DEGREES + ")";
    private static final Pattern ESCAPE = Pattern.compile("%(?:25)*([2-7]\\p{XDigit})");

    /** From the marked place to the middle of the map. */
    private static final List<Pattern> COORDINATES = Stream.of(
                    "yandex\\.[^ ]{0,2000}?[?&](?:pt|ll)=" + LON + "," + LAT,
                    "!3d" + LAT + "!4d" + LON,
                    "[?&]m?lat(?:itude)?=" + LAT + "&m?(?:lon|lng|longitude)=" + LON,
                    "(?:[=:/]|pos\\.)[+ (]?" + LAT + "[,~_][+ ]?" + LON,
                    "@" + LAT + "," + LON,
                    "map=[\\d.]{1,8}/" + LAT + "/" + LON)
            .map(Pattern::compile)
            .toList();

    private Links() {}

    /** Adds the web addresses of a text that the list does not have yet. */
    public static void find(String text, List<String> links) {
        int at = text.indexOf("://");
        while (at >= 0 && links.size() < MAX_LINKS) {
            int start = text.regionMatches(true, at - 5, "https", 0, 5)
                    ? at - 5
                    : text.regionMatches(true, at - 4, "http", 0, 4) ? at - 4 : -1;
            int end = start < 0 ? at + 3 : end(text, at + 3);
            if (end > at + 3 && end - start <= MAX_LENGTH && !links.contains(text.substring(start, end))) {
                links.add(text.substring(start, end));
            }
            at = text.indexOf("://", end);
        }
    }

    private static int end(String text, int from) {
        int end = from;
        boolean hasBracket = false;
        while (end < text.length() && !endsLink(text.charAt(end))) {
            hasBracket |= text.charAt(end++) == '(';
        }
        String punctuation = hasBracket ? ".,;:!?'*" : ".,;:!?'*)]";
        while (end > from && punctuation.indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return end;
    }

    private static boolean endsLink(char c) {
        return c <= ' '
                || c == '<'
                || c == '>'
                || c == '"'
                || c == '\u00a0'
                || (c >= '\u2000' && c <= '\u3002')
                || Character.isSurrogate(c);
    }

    /** The location of the first map link that has one, or else of a {@code geo:} address in the text. */
    static Optional<Shape> location(List<String> links, String text) {
        for (String link : links) {
            Optional<Shape> found = location(link);
            if (found.isPresent()) {
                return found;
            }
        }
        int geo = text.indexOf("geo:");
        return geo < 0 ? Optional.empty() : location(text.substring(geo, Math.min(end(text, geo), geo + MAX_LENGTH)));
    }

    private static Optional<Shape> location(String link) {
        if (!MapLinks.mentionsMap(link)) {
            return Optional.empty();
        }
        // Messenger wraps links in a redirect, which escapes them twice.
        String plain = ESCAPE.matcher(link)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
        for (Pattern pattern : COORDINATES) {
            Matcher found = pattern.matcher(plain);
            if (found.find()) {
                return point(Double.parseDouble(found.group("lon")), Double.parseDouble(found.group("lat")));
            }
        }
        return Optional.empty();
    }

    /** A point, unless it is not on earth or is 0, 0, which stands for an unknown one. */
    public static Optional<Shape> point(double lon, double lat) {
        return Math.abs(lon) <= 180 && Math.abs(lat) <= 90 && (lon != 0 || lat != 0)
                ? Optional.of(Shape.point(lon, lat))
                : Optional.empty();
    }
}
