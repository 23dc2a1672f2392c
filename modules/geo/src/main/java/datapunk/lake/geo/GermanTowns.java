package datapunk.lake.geo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.stream.Collectors;

/** The German names of large towns, such as Lissabon for Lisbon. */
public final class GermanTowns {
    private static final Map<String, String> NAMES = read();

    private GermanTowns() {}

    /** The German name of a town of the {@link Gazetteer}, which for most is the same. */
    public static String translate(String countryCode, String town) {
        return NAMES.getOrDefault(countryCode + "." + town, town);
    }

    private static Map<String, String> read() {
        try {
            return Gazetteer.lines("towns-de.tsv").stream()
                    .map(line -> line.split("\t", -1))
                    .collect(Collectors.toUnmodifiableMap(cells -> cells[0] + "." + cells[1], cells -> cells[2]));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the bundled German town names.", e);
        }
    }
}
