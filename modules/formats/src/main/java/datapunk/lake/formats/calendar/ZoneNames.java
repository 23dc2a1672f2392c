package datapunk.lake.formats.calendar;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The time zones that calendars name: those of IANA, those of Windows, and those of IANA with a prefix of a program. */
final class ZoneNames {
    private static final Set<String> IANA = ZoneId.getAvailableZoneIds();
    /** Zones of IANA by the name that Windows has for them. The most usual ones are first. */
    private static final Map<String, ZoneId> WINDOWS = windows();

    private ZoneNames() {}

    private static Map<String, ZoneId> windows() {
        var zones = new LinkedHashMap<String, ZoneId>();
        try (InputStream in = Objects.requireNonNull(ZoneNames.class.getResourceAsStream("windows_zones.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(line -> {
                int equals = line.indexOf('=');
                zones.put(line.substring(0, equals), ZoneId.of(line.substring(equals + 1)));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return zones;
    }

    /** The zone with this name, if it is known, such as {@code /example.org/2020/Europe/Berlin}. */
    static Optional<ZoneId> find(String name) {
        ZoneId windows = WINDOWS.get(name.replace(" Daylight Time", " Standard Time"));
        if (windows != null) {
            return Optional.of(windows);
        }
        int from = 0;
        while (!IANA.contains(name.substring(from))) {
            int slash = name.indexOf('/', from);
            if (slash < 0) {
                return Optional.empty();
            }
            from = slash + 1;
        }
        return Optional.of(ZoneId.of(name.substring(from)));
    }

    /** The zone whose long name this is in a major language, such as {@code Mitteleuropäische Zeit}. */
    static Optional<ZoneId> findTranslated(String name) {
        return Optional.ofNullable(Translated.ZONES.get(name.toLowerCase(Locale.ROOT)));
    }

    /** Loaded at the first use. */
    private static final class Translated {
        private static final String LANGUAGES = "en de fr es it nl pt pl cs sv da nb fi ru tr ja zh ko";
        static final Map<String, ZoneId> ZONES = load();

        private Translated() {}

        private static Map<String, ZoneId> load() {
            var zones = new HashMap<String, ZoneId>();
            for (String language : LANGUAGES.split(" ", -1)) {
                Locale locale = Locale.of(language);
                for (ZoneId zone : WINDOWS.values()) {
                    TimeZone old = TimeZone.getTimeZone(zone);
                    Stream.of(
                                    zone.getDisplayName(TextStyle.FULL, locale),
                                    old.getDisplayName(false, TimeZone.LONG, locale),
                                    old.getDisplayName(true, TimeZone.LONG, locale))
                            .filter(name -> !name.startsWith("GMT"))
                            .forEach(name -> zones.putIfAbsent(name.toLowerCase(Locale.ROOT), zone));
                }
            }
            return zones;
        }
    }

    /** The most usual zone for which this is true. */
    static Optional<ZoneId> findAny(Predicate<ZoneId> matches) {
        return WINDOWS.values().stream().filter(matches).findFirst();
    }
}
