package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import java.util.Arrays;

/** The position that a row states, or the line. The object is reused for the next row. */
final class RowPosition {
    private static final long NINETY_DEGREES = 90_000_000_000L;
    private static final int MOST_NUMBERS = 100_000;

    private final TrackColumns columns;
    private final Notation notation;
    private final Role latitude;
    private final Role longitude;
    private final CsvCell latCell = new CsvCell();
    private final CsvCell lonCell = new CsvCell();
    private final CsvCell side = new CsvCell();
    private long lon;
    private long lat;
    private String rejectReason = "";
    private String rejectField = "";
    private String assumption = "";
    /** Longitude and latitude of each point of a line, in 1e-9 degrees. */
    private long[] line = new long[64];

    private int numbers;

    RowPosition(TrackColumns columns, Notation notation) {
        this(columns, notation, Role.LATITUDE, Role.LONGITUDE);
    }

    /** The position in these two columns, such as the one at which a move ends. */
    RowPosition(TrackColumns columns, Notation notation, Role latitude, Role longitude) {
        this.columns = columns;
        this.notation = notation;
        this.latitude = latitude;
        this.longitude = longitude;
    }

    /** Reads this row. @return whether it has a position on earth */
    boolean read(CsvTable row) {
        numbers = 0;
        if (columns.hasJoinedPosition() && latitude == Role.LATITUDE) {
            readJoined(row);
        } else {
            lat = coordinate(row, latitude, latCell, Role.NORTH_SOUTH);
            lon = coordinate(row, longitude, lonCell, Role.EAST_WEST);
        }
        return check();
    }

    private long coordinate(CsvTable row, Role role, CsvCell cell, Role hemisphere) {
        long value = Degrees.parse(row.read(columns.of(role), cell));
        if (value == Degrees.NONE) {
            return value;
        }
        row.read(columns.of(hemisphere), side);
        byte letter = side.isEmpty() ? 0 : side.bytes()[side.from()];
        boolean opposite = letter == 'S' || letter == 's' || letter == 'W' || letter == 'w';
        if (role == longitude && (isO(letter) || isO(cell.bytes()[cell.from()]) || isO(cell.bytes()[cell.to() - 1]))) {
            boolean west = columns.name(role).matches("(?is).*longitud(ine)?\\b.*");
            assumption = "Assumed that O in a longitude means "
                    + (west ? "west. For east, write E." : "east. For west, write W.");
            opposite = west;
        }
        long degrees = notation.degrees(value);
        return opposite ? -Math.abs(degrees) : degrees;
    }

    /** East in German and Dutch, west in the Romance languages. */
    private static boolean isO(byte letter) {
        return letter == 'O' || letter == 'o';
    }

    /** What was guessed about the rows so far, or empty. */
    String assumption() {
        return assumption;
    }

    private boolean check() {
        rejectReason = numbers > MOST_NUMBERS ? "value-too-long" : "";
        rejectField = "";
        check(latitude, latCell, lat, NINETY_DEGREES);
        check(longitude, lonCell, lon, 2 * NINETY_DEGREES);
        return rejectReason.isEmpty();
    }

    private void check(Role role, CsvCell cell, long value, long limit) {
        if (rejectReason.isEmpty() && (value == Degrees.NONE || Math.abs(value) > limit)) {
            rejectField = columns.hasJoinedPosition() ? columns.name(columns.joinedPosition()) : columns.name(role);
            rejectReason = (role == latitude ? "latitude" : "longitude")
                    + (value != Degrees.NONE ? "-out-of-range" : cell.isEmpty() ? "-missing" : "-invalid");
        }
    }

    /** Reads {@code POINT (lon lat)}, {@code LINESTRING (lon lat, lon lat)} or {@code lat, lon}. */
    private void readJoined(CsvTable row) {
        CsvCell cell = row.read(columns.of(columns.joinedPosition()), latCell);
        row.read(columns.of(columns.joinedPosition()), lonCell);
        byte[] text = cell.bytes();
        int open = cell.from();
        while (open < cell.to() && text[open] != '(') {
            open++;
        }
        boolean wkt = open < cell.to() && open > cell.from();
        boolean valid = wkt ? readPoints(text, open, cell.to()) : readPair(text, cell.from(), cell.to());
        boolean longitudeFirst = wkt || columns.joinedPosition() == Role.POSITION_LONGITUDE_FIRST;
        lon = valid ? line[longitudeFirst ? 0 : 1] : Degrees.NONE;
        lat = valid ? line[longitudeFirst ? 1 : 0] : Degrees.NONE;
    }

    /** Takes two numbers with nothing but signs around them; an address may have numbers too. @return whether they are there */
    private boolean readPair(byte[] text, int from, int to) {
        boolean decimal = false;
        int at = from;
        while (at < to && numbers < 2) {
            if (isOfNumber(text[at])) {
                int end = endOfNumber(text, at, to);
                for (int i = at; i < end; i++) {
                    decimal |= text[i] == '.';
                }
                add(Degrees.parse(text, at, end));
                at = end;
            } else if (" ,;([".indexOf(text[at]) >= 0) {
                at++;
            } else {
                return false;
            }
        }
        return decimal && numbers == 2;
    }

    /** Takes the first two numbers of each point: a third one is the altitude. @return whether there is a point */
    private boolean readPoints(byte[] text, int from, int to) {
        int ofPoint = 0;
        int at = from;
        while (at < to) {
            if (isOfNumber(text[at])) {
                int end = endOfNumber(text, at, to);
                if (ofPoint++ < 2) {
                    add(Degrees.parse(text, at, end));
                }
                at = end;
            } else {
                ofPoint = text[at] == ',' ? 0 : ofPoint;
                at++;
            }
        }
        return numbers >= 2;
    }

    private static boolean isOfNumber(byte b) {
        return b >= '0' && b <= '9' || b == '-' || b == '.';
    }

    private static boolean isOfExponent(byte[] text, int at, int to) {
        boolean letter = (text[at] | ' ') == 'e' && at + 1 < to && (text[at + 1] == '+' || isOfNumber(text[at + 1]));
        return letter || (text[at] == '+' && (text[at - 1] | ' ') == 'e');
    }

    private static int endOfNumber(byte[] text, int from, int to) {
        int end = from + 1;
        while (end < to && (isOfNumber(text[end]) || isOfExponent(text, end, to))) {
            end++;
        }
        return end;
    }

    private void add(long value) {
        if (numbers <= MOST_NUMBERS && value != Degrees.NONE) {
            if (numbers == line.length) {
                line = Arrays.copyOf(line, 2 * numbers);
            }
            line[numbers++] = value;
        }
    }

    /** Longitude in 1e-9 degrees. */
    long lon() {
        return lon;
    }

    /** Latitude in 1e-9 degrees. */
    long lat() {
        return lat;
    }

    /** Whether the row states a line of several points. */
    boolean isLine() {
        return numbers > 3;
    }

    /** Longitude and latitude of all points in degrees. */
    double[] degrees() {
        return isLine()
                ? Arrays.stream(line, 0, numbers & ~1).mapToDouble(v -> v / 1e9).toArray()
                : new double[] {lon / 1e9, lat / 1e9};
    }

    /** Why there is no position, as a reason code, or empty. */
    String rejectReason() {
        return rejectReason;
    }

    /** Whether the row says nothing about where. */
    boolean isMissing() {
        return rejectReason.endsWith("-missing");
    }

    /** Name of the column that is to blame. */
    String rejectField() {
        return rejectField;
    }
}
