package datapunk.lake.formats.csvtrack;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which column of a table says what, as far as their names tell. */
final class TrackColumns {
    private static final int NONE = -1;
    private static final int LONGEST_NAME = 60;
    /** Added to the rank of a column with local times, so that any other time column wins. */
    private static final int LOCAL = 1000;

    private record Alias(Role role, int rank) {}

    /** Ending of a name that states the unit. @param factor what a number is multiplied with to get SI units */
    private record Unit(String ending, double factor, boolean speed) {}

    private static final Map<String, Alias> ALIASES = new HashMap<>();

    private static final List<Unit> UNITS = List.of(
            new Unit("kmh", 1 / 3.6, true),
            new Unit("kph", 1 / 3.6, true),
            new Unit("kmph", 1 / 3.6, true),
            new Unit("mph", 0.44704, true),
            new Unit("knots", 1852 / 3600.0, true),
            new Unit("knot", 1852 / 3600.0, true),
            new Unit("kts", 1852 / 3600.0, true),
            new Unit("kn", 1852 / 3600.0, true),
            new Unit("mps", 1, true),
            new Unit("ms", 1, true),
            new Unit("metersperssecond", 1, true),
            new Unit("кмч", 1 / 3.6, true),
            new Unit("м", 1, false),
            new Unit("meter", 1, false),
            new Unit("km", 1000, false),
            new Unit("feet", 0.3048, false),
            new Unit("ft", 0.3048, false),
            new Unit("meters", 1, false),
            new Unit("metres", 1, false),
            new Unit("m", 1, false));

    private static final List<String> PREFIXES =
            List.of("gps", "location", "position", "coords", "point", "geo", "begintrip", "start");

    private static final int MOST_SPACES = 5;

    /** The shortest parts of all names that a latitude or a whole position may have, except Y. */
    private static final List<String> POSITION_PARTS = shortest(Stream.concat(
                    Stream.of("coordy"),
                    Stream.of(Role.LATITUDE, Role.POSITION, Role.POSITION_LONGITUDE_FIRST)
                            .flatMap(role -> Stream.of(role.names())))
            .map(ColumnName::simplified)
            .toList());

    static {
        for (Role role : Role.values()) {
            String[] names = role.names();
            for (int i = 0; i < names.length; i++) {
                ALIASES.put(ColumnName.simplified(names[i]), new Alias(role, i));
            }
        }
    }

    private final int[] columns = new int[Role.values().length];
    private final int[] ranks = new int[columns.length];
    private final double[] factors = new double[columns.length];
    private final List<String> names;

    private TrackColumns(List<String> names) {
        this.names = names;
        Arrays.fill(columns, NONE);
        Arrays.fill(factors, Double.NaN);
    }

    /** A quick test that most rows fail: whether {@link #of} could find a position among these names. */
    static boolean mayNamePosition(List<String> names) {
        for (String name : names) {
            String simple = isName(name) && name.chars().filter(c -> c == ' ').count() <= MOST_SPACES
                    ? ColumnName.simplified(name)
                    : "";
            for (String part : simple.isEmpty() ? List.<String>of() : POSITION_PARTS) {
                if (simple.contains(part)) {
                    return true;
                }
            }
            if (simple.startsWith("y")
                    || (simple.endsWith("y") && PREFIXES.contains(simple.substring(0, simple.length() - 1)))) {
                return true;
            }
        }
        return false;
    }

    /** The columns with these names. */
    static TrackColumns of(List<String> names) {
        var columns = new TrackColumns(names);
        for (int i = 0; i < names.size(); i++) {
            columns.add(i, names.get(i));
        }
        if (columns.has(Role.LATITUDE) != columns.has(Role.LONGITUDE) || !columns.havePositions()) {
            columns.findByWord(Role.LATITUDE, "latitude", "lat");
            columns.findByWord(Role.LONGITUDE, "longitude", "lon", "lng");
        }
        columns.useIfMissing(Role.START, Role.START_DATE);
        columns.useIfMissing(Role.END, Role.END_DATE);
        if (!columns.has(Role.TIME) && !columns.hasSpan() && columns.has(Role.START)) {
            columns.set(Role.TIME, columns.of(Role.START));
            columns.useIfMissing(Role.DATE, Role.START_DATE);
        }
        if (!columns.has(Role.DATE) && !columns.hasSpan()) {
            columns.useIfMissing(Role.TIME, Role.STORED);
        }
        return columns;
    }

    private static List<String> shortest(List<String> names) {
        return names.stream()
                .filter(name -> names.stream().noneMatch(other -> !other.equals(name) && name.contains(other)))
                .toList();
    }

    /** Gives a role to a column, or to none (-1). */
    void set(Role role, int column) {
        columns[role.ordinal()] = column;
    }

    private void useIfMissing(Role role, Role other) {
        if (!has(role)) {
            set(role, of(other));
        }
    }

    /** Gives a role to the only column that has one of these words in its name, such as {@code pickup_latitude}. */
    private void findByWord(Role role, String... words) {
        int[] found = IntStream.range(0, names.size())
                .filter(i -> i != of(Role.END_LATITUDE) && i != of(Role.END_LONGITUDE) && isName(names.get(i)))
                .filter(i -> {
                    var name = new ColumnName(names.get(i));
                    return name.words().size() <= 3
                            && !Collections.disjoint(name.words(), List.of(words))
                            && !name.excludesDegrees();
                })
                .toArray();
        if (!has(role) && found.length == 1) {
            set(role, found[0]);
        }
    }

    private static boolean isName(String text) {
        return !text.isEmpty() && text.length() <= LONGEST_NAME && !Character.isDigit(text.charAt(0));
    }

    private void add(int column, String text) {
        if (!isName(text)) {
            return;
        }
        String simple = ColumnName.simplified(text);
        var name = new ColumnName(text);
        Alias alias = ALIASES.get(simple);
        int clock = alias != null && (alias.role == Role.TIME || alias.role == Role.DATE) && name.isLocal() ? LOCAL : 0;
        if (assign(column, simple, clock)) {
            return;
        }
        for (String prefix : PREFIXES) {
            if (simple.startsWith(prefix) && assign(column, simple.substring(prefix.length()), 100)) {
                return;
            }
        }
        String bare = name.bare();
        for (String prefix : PREFIXES) {
            alias = alias == null && bare.startsWith(prefix) ? ALIASES.get(bare.substring(prefix.length())) : alias;
        }
        alias = ALIASES.getOrDefault(bare, alias);
        if (alias != null && (alias.role.isPlaceOrTime() || alias.role == Role.COURSE)) {
            boolean coordinate = alias.role.compareTo(Role.START) < 0;
            if (!coordinate || !name.excludesDegrees()) {
                put(column, alias.role, alias.rank + (name.isLocal() ? LOCAL : 50), Double.NaN);
            }
        }
    }

    private boolean assign(int column, String name, int penalty) {
        Alias alias = ALIASES.get(name);
        if (alias != null) {
            put(column, alias.role, alias.rank + penalty, Double.NaN);
            return true;
        }
        for (Unit unit : UNITS) {
            Alias measured = name.endsWith(unit.ending)
                    ? ALIASES.get(name.substring(0, name.length() - unit.ending.length()))
                    : null;
            if (measured != null && (unit.speed ? measured.role == Role.SPEED : isLength(measured.role))) {
                put(column, measured.role, measured.rank + penalty, unit.factor);
                return true;
            }
        }
        return false;
    }

    private static boolean isLength(Role role) {
        return role == Role.ALTITUDE || role == Role.ACCURACY || role == Role.VERTICAL_ACCURACY;
    }

    private void put(int column, Role role, int rank, double factor) {
        int i = role.ordinal();
        if (columns[i] == NONE || rank < ranks[i]) {
            columns[i] = column;
            ranks[i] = rank;
            factors[i] = factor;
        }
    }

    /** Number of the column, or -1. */
    int of(Role role) {
        return columns[role.ordinal()];
    }

    boolean has(Role role) {
        return of(role) != NONE;
    }

    /** What the numbers of a column are multiplied with to get SI units, or NaN when its name does not say. */
    double factor(Role role) {
        return factors[role.ordinal()];
    }

    /** Whether a text is the unit in which the lengths or speeds of a column are read. */
    boolean isUnitOf(Role role, String text) {
        double factor = Double.isNaN(factor(role)) && isLength(role) ? 1 : factor(role);
        String simple = ColumnName.simplified(text);
        return UNITS.stream().anyMatch(unit -> unit.ending.equals(simple) && unit.factor == factor);
    }

    /** The name of its column as the source states it, or an empty text. */
    String name(Role role) {
        return has(role) ? names.get(of(role)) : "";
    }

    /** The name of the column with the time, or else with the date. */
    String timeName() {
        return name(has(Role.TIME) ? Role.TIME : Role.DATE);
    }

    /** The names of all columns. */
    List<String> names() {
        return names;
    }

    /** Whether there is a column with one of these simplified names. */
    boolean hasName(String... wanted) {
        List<String> all = List.of(wanted);
        return names.stream().map(ColumnName::simplified).anyMatch(all::contains);
    }

    /** Whether each row has a beginning and an end. */
    boolean hasSpan() {
        return !has(Role.TIME) && has(Role.START) && has(Role.END);
    }

    /** Whether the names promise positions. */
    boolean havePositions() {
        return has(Role.LATITUDE) && has(Role.LONGITUDE) || hasJoinedPosition();
    }

    /** Whether the only candidates for a position are columns named X and Y. */
    boolean hasOnlyXy() {
        return !havePositions() && has(Role.X) && has(Role.Y);
    }

    /** Whether the rows have a time. */
    boolean isTimed() {
        return has(Role.TIME) || has(Role.DATE) || hasSpan();
    }

    /** Whether latitude and longitude are in one cell. */
    boolean hasJoinedPosition() {
        return !(has(Role.LATITUDE) && has(Role.LONGITUDE)) && has(joinedPosition());
    }

    /** The role of the column with both, where there is one. */
    Role joinedPosition() {
        return has(Role.POSITION) ? Role.POSITION : Role.POSITION_LONGITUDE_FIRST;
    }
}
