package datapunk.lake.formats.calendar;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names that Windows and Outlook show for time zones, such as {@code (UTC+01:00) Amsterdam, Berlin}. The
 * offset is the standard one; the places decide about daylight saving time. In a language whose words are not listed,
 * the number of places still separates most zones that share an offset.
 */
final class DisplayNames {
    private static final Pattern OFFSET =
            Pattern.compile("\\(?(?:utc|gmt) ?(?:([-+\u2212]) ?([01]?[0-9])(?:[:.]?([0-5][0-9]))?)?(?:\\)|$| )");
    private static final Pattern ACCENTS = Pattern.compile("[\\u0300-\\u036f]|\\p{Cf}");
    private static final Pattern COMMAS = Pattern.compile("[,\u060c\u1363\u3001]");
    private static final Pattern NORTH_AMERICA = Pattern.compile("\\(.{1,200}\\)|[ck]anad");
    private static final List<Line> LINES = lines();

    /** A zone, and whether it is a guess because no place in the name was recognised. */
    record Match(ZoneId zone, boolean isGuess) {}

    private record Line(List<ZoneOffset> offsets, ZoneId zone, String places, List<String> words) {
        boolean isNamedIn(String name) {
            return words.stream().anyMatch(name::contains);
        }
    }

    private DisplayNames() {}

    /** The zone of a name, if it has an offset or a known place. */
    static Optional<Match> find(String displayName) {
        String name = plain(displayName);
        Matcher prefix = OFFSET.matcher(name);
        if (!prefix.lookingAt()) {
            return LINES.stream()
                    .filter(line -> line.isNamedIn(name))
                    .findFirst()
                    .map(line -> new Match(line.zone(), true));
        }
        int minutes = 60 * number(prefix.group(2)) + number(prefix.group(3));
        if (minutes > 14 * 60) {
            return Optional.empty();
        }
        ZoneOffset offset = ZoneOffset.ofTotalSeconds(("+".equals(prefix.group(1)) ? 60 : -60) * minutes);
        String places = name.substring(prefix.end()).strip();
        return Optional.of(places.isEmpty() ? new Match(offset, false) : find(offset, places));
    }

    private static Match find(ZoneOffset offset, String places) {
        Optional<Line> named = LINES.stream()
                .filter(line -> line.offsets().contains(offset) && line.isNamedIn(places))
                .findFirst();
        if (named.isPresent()) {
            return new Match(named.get().zone(), false);
        }
        List<Line> usual = LINES.stream()
                .filter(line -> line.offsets().getFirst().equals(offset))
                .toList();
        String count = NORTH_AMERICA.matcher(places).find() ? "0" : Integer.toString(COMMAS.split(places, -1).length);
        return new Match(
                Stream.concat(usual.stream().filter(line -> line.places().equals(count)), usual.stream())
                        .findFirst()
                        .map(Line::zone)
                        .orElse(offset),
                true);
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    private static String plain(String text) {
        return ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT)
                .strip();
    }

    private static List<Line> lines() {
        try (InputStream in = Objects.requireNonNull(DisplayNames.class.getResourceAsStream("zone_places.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 4))
                    .map(cells -> new Line(
                            Stream.of(cells[0].split(",")).map(ZoneOffset::of).toList(),
                            ZoneId.of(cells[1]),
                            cells[2],
                            List.of(plain(cells[3]).split(","))))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
