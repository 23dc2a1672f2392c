package datapunk.lake.indexes.catalogue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An index that the lake needs or offers.
 *
 * @param definition what follows {@code USING} in {@code CREATE INDEX}
 */
public record Expected(String name, String table, Kind kind, String definition, String purpose) {
    private static final Map<String, Expected> ALL = read();

    /** What an index enforces, and whether it is required. */
    public enum Kind {
        PRIMARY_KEY,
        UNIQUE_CONSTRAINT,
        UNIQUE,
        PLAIN,
        OPTIONAL;

        /** Whether it refuses duplicates. */
        public boolean isUnique() {
            return this != PLAIN && this != OPTIONAL;
        }
    }

    /** All of them, by name. */
    public static Map<String, Expected> all() {
        return ALL;
    }

    /** The names of the lake's tables. */
    public static String[] tables() {
        return ALL.values().stream().map(Expected::table).distinct().toArray(String[]::new);
    }

    /** Whether an index of the database is this one. */
    boolean matches(Installed index) {
        return table.equals(index.table())
                && definition.equals(index.definition())
                && index.kind() == (kind == Kind.OPTIONAL ? Kind.PLAIN : kind);
    }

    private static Map<String, Expected> read() {
        try (InputStream in = Objects.requireNonNull(Expected.class.getResourceAsStream("indexes.txt"))) {
            Matcher entry = Pattern.compile("(?m)^(\\w+) \\| (\\w+) \\| (\\w+) \\| (.+)\\R {4}(.+)")
                    .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            return entry.results()
                    .map(found -> new Expected(
                            found.group(1),
                            found.group(2),
                            Kind.valueOf(found.group(3).toUpperCase(Locale.ROOT)),
                            found.group(4),
                            found.group(5)))
                    .collect(Collectors.toUnmodifiableMap(Expected::name, index -> index));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
