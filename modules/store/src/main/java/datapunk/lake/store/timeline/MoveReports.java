package datapunk.lake.store.timeline;

import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.source.ActivityNames;
import datapunk.lake.timeline.stated.StatedMove;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads mode, distance and route of a reported move from a row of {@code statements.sql}. */
final class MoveReports {
    private static final int NAMES = 9;
    private static final int METRES = 13;
    private static final int LINE = 14;
    private static final int WAYPOINTS = 15;
    /** Bytes of byte order and type before the number of points of a line in well-known binary. */
    private static final int WKB_HEADER = 5;

    private static final Pattern DISTANCE = Pattern.compile("\\d{1,9}(\\.\\d+)?([eE]\\+?\\d)?");

    private MoveReports() {}

    /** The move of a row, from its start to its end in UTC milliseconds. */
    static StatedMove read(ResultSet row, UUID id, long start, long end) throws SQLException {
        String word = Arrays.stream((String[]) row.getArray(NAMES).getArray())
                .map(ActivityNames::modeWord)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse("");
        String metres = row.getString(METRES);
        return new StatedMove(
                id,
                start,
                end,
                word,
                metres != null && DISTANCE.matcher(metres).matches() ? (int) Math.rint(Double.parseDouble(metres)) : 0,
                path(positions(row.getBytes(LINE)), positions(row.getBytes(WAYPOINTS))));
    }

    private static Path path(int[] line, int[] waypoints) {
        if (line.length == 0 || waypoints.length == 0) {
            return line.length + waypoints.length == 0 ? Path.NONE : Path.of(line.length == 0 ? waypoints : line);
        }
        int[] all = new int[waypoints.length + 4];
        System.arraycopy(line, 0, all, 0, 2);
        System.arraycopy(waypoints, 0, all, 2, waypoints.length);
        System.arraycopy(line, line.length - 2, all, all.length - 2, 2);
        return Path.of(all);
    }

    /** Longitude, latitude, longitude, latitude … in 1e-7 degrees. */
    private static int[] positions(byte @Nullable [] line) {
        if (line == null) {
            return new int[0];
        }
        ByteBuffer in = ByteBuffer.wrap(line).position(WKB_HEADER);
        int[] lonLats = new int[2 * in.getInt()];
        Arrays.setAll(lonLats, _ -> (int) Math.round(in.getDouble() * 1e7));
        return lonLats;
    }
}
