package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.ZoneText;
import datapunk.lake.geo.WallClock;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts the times of one column that have no offset. The first of these decides: a zone name in the cell, one in the name
 * of the column, a zone column, the user's zone, and for local times the position. Anything else stays UTC.
 */
final class RowZone {
    private static final int MAX_NAMES = 1000;
    private static final int LONGEST_NAME = 60;
    private static final String CHANGE = " Use --zone to change it.";
    private static final String UTC = "The times have no time zone; assumed UTC." + CHANGE;
    private static final String LOCAL = "The times are local; assumed the time zone at each point." + CHANGE;

    private final Rules rules;
    private final List<ZoneId> named;
    private final boolean local;
    private final String title;
    private long previous = Long.MIN_VALUE;
    private boolean assumedUtc;

    /** What the time columns of one table share. */
    static final class Rules {
        /** About 500 m in 1e-9 degrees, the resolution of the zone map. */
        private static final long STEP = 5_000_000;

        private final int column;
        private final Optional<ZoneId> chosen;
        private final Sink sink;
        private final Map<String, List<ZoneId>> known = new HashMap<>();
        private final Set<String> reported = new HashSet<>();
        private long lon;
        private long lat;
        private @Nullable ZoneId here;
        private boolean chosenUsed;

        /** @param chosen the user's zone */
        Rules(TrackLayout layout, Optional<ZoneId> chosen, Sink sink) {
            this.column = layout.columns().of(Role.ZONE);
            this.chosen = chosen;
            this.sink = sink;
            moveTo(
                    Math.round(layout.origin().lon() * 1e9),
                    Math.round(layout.origin().lat() * 1e9));
        }

        /** Sets the position in 1e-9 degrees; rows without one keep the last. */
        void moveTo(long longitude, long latitude) {
            if (Math.abs(longitude - lon) > STEP || Math.abs(latitude - lat) > STEP) {
                lon = longitude;
                lat = latitude;
                here = null;
            }
        }

        /** Reports a zone of the user that no row needed. */
        void finish() {
            if (chosen.isPresent() && !chosenUsed) {
                sink.assumed("--zone had no effect: all times in the table have a time zone.");
            }
        }

        /** The user's zone, or else that of the position, for which the assumption is reported. */
        private ZoneId fallback(String assumption) {
            if (chosen.isPresent()) {
                chosenUsed = true;
                return chosen.get();
            }
            report(assumption);
            here = here == null ? WallClock.zoneAt(lon / 1e9, lat / 1e9) : here;
            return here;
        }

        private void report(String assumption) {
            if (reported.size() < MAX_NAMES && reported.add(assumption)) {
                sink.assumed(assumption);
            }
        }

        private List<ZoneId> zones(String text) {
            if (known.size() > MAX_NAMES) {
                known.clear();
            }
            return known.computeIfAbsent(text, _ -> {
                List<ZoneId> zones = ZoneText.parse(text);
                return zones.isEmpty() ? ZoneText.parseNumber(text) : zones;
            });
        }
    }

    /** For the column with this name; a separate date column may name the zone too. */
    RowZone(Rules rules, ColumnName time, ColumnName date) {
        this.rules = rules;
        ColumnName telling = time.zones().isEmpty() && !time.isLocal() ? date : time;
        this.named = telling.zones();
        this.local = telling.isLocal();
        this.title = telling.text();
    }

    /** The instant of a wall-clock time in this row. {@code name} is the zone name in its cell, or empty. */
    long toInstant(long wallClock, String name, CsvTable row) {
        assumedUtc = false;
        ZoneId zone = zone(wallClock, name, row);
        previous = zone instanceof ZoneOffset offset
                ? wallClock - offset.getTotalSeconds() * 1000L
                : WallClock.toInstant(wallClock, zone, previous);
        return previous;
    }

    /** Whether nothing said in which zone the last time is. */
    boolean assumedUtc() {
        return assumedUtc;
    }

    private ZoneId zone(long wallClock, String name, CsvTable row) {
        if (name.isEmpty() && !named.isEmpty()) {
            return choose(named, title, wallClock);
        }
        String stated = name.isEmpty() ? row.get(rules.column) : name;
        if (!stated.isEmpty()) {
            String text = stated.substring(0, Math.min(stated.length(), LONGEST_NAME));
            return choose(rules.zones(text), text, wallClock);
        }
        if (local || rules.column >= 0 || rules.chosen.isPresent()) {
            return rules.fallback(LOCAL);
        }
        assumedUtc = true;
        rules.report(UTC);
        return ZoneOffset.UTC;
    }

    /** The meaning of a name that is closest to the local time. */
    private ZoneId choose(List<ZoneId> meanings, String name, long wallClock) {
        if (meanings.size() == 1) {
            return meanings.getFirst();
        }
        ZoneId near = rules.fallback("The time zone \"" + name + "\" is "
                + (meanings.isEmpty()
                        ? "unknown; assumed the time zone at"
                        : "ambiguous; assumed the closest match for")
                + " each point." + CHANGE);
        long instant = WallClock.toInstant(wallClock, near);
        return meanings.stream()
                .min(Comparator.comparingLong(zone -> Math.abs(WallClock.toInstant(wallClock, zone) - instant)))
                .orElse(near);
    }
}
