package datapunk.lake.store.live;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.Observations.FeedFixes;
import datapunk.lake.bus.store.Observations.FeedMeasurements;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.live.Position;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.FixTable.Column;
import datapunk.lake.model.table.MeasurementTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;

/** The last that a fold knows of a device, from which follows what is new. Times are UTC milliseconds. */
final class LatestNews {
    /** A position so far ahead of the clock is kept, but does not tell where the device is now. */
    static final long AHEAD = Position.MAX_CLOCK_LEAD;

    /** Of a queue that a phone empties, only the end is news. */
    private static final int MOST_SIGHTINGS = 10;

    private final String device;
    private long lastMessage;
    private long newest;

    /** @param lastMessage 0 if there was none @param newest time of its newest position */
    LatestNews(String device, long lastMessage, long newest) {
        this.device = device;
        this.lastMessage = lastMessage;
        this.newest = newest;
    }

    /** A position that is newer than all before it. @param battery percent, or NaN */
    record Sighting(String device, Position position, double battery) {}

    long newest() {
        return newest;
    }

    /** The time after which a position is new. One that lies ahead is from before the clock was set back. */
    long newestAt(long now) {
        return newest > now + 2 * AHEAD ? 0 : newest;
    }

    /** Notes messages. @param received ascending @return the longest time before one of them */
    long longestSilence(long[] received) {
        long longest = 0;
        for (long time : received) {
            longest = lastMessage == 0 ? 0 : Math.max(longest, time - lastMessage);
            lastMessage = Math.max(lastMessage, time);
        }
        return longest;
    }

    /** Notes observations. @param cells localities by level-16 cell @return the new positions, oldest first */
    List<Sighting> sightings(Observations observations, Map<Long, Locality> cells, long now) {
        List<Sighting> found = new ArrayList<>();
        long known = newestAt(now);
        for (FeedFixes stated : observations.fixes()) {
            FixTable fixes = stated.fixes().normalized();
            for (int row = fixes.size() - 1;
                    row >= 0 && fixes.time(row) > known && found.size() < MOST_SIGHTINGS;
                    row--) {
                int at = row;
                long time = fixes.time(row);
                if (time <= now + AHEAD) {
                    found.addFirst(new Sighting(
                            device,
                            position(
                                    time,
                                    column -> fixes.get(column, at),
                                    cell -> cells.getOrDefault(cell, Locality.UNKNOWN)),
                            battery(observations, time)));
                    newest = found.getLast().position().time();
                }
            }
        }
        return found;
    }

    private static double battery(Observations observations, long time) {
        for (FeedMeasurements measured : observations.measurements()) {
            MeasurementTable table = measured.measurements();
            for (int row = table.size() - 1; measured.kind() == ObservationKind.BATTERY && row >= 0; row--) {
                if (table.time(row) == time) {
                    return table.value(row);
                }
            }
        }
        return Double.NaN;
    }

    /** The position of a fix. @param fix its values as they are stored @param localities by level-16 cell */
    static Position position(long time, ToIntFunction<Column> fix, LongFunction<Locality> localities) {
        int lon = fix.applyAsInt(Column.LON);
        int lat = fix.applyAsInt(Column.LAT);
        return new Position(
                time,
                lon / 1e7,
                lat / 1e7,
                scaled(fix.applyAsInt(Column.ACCURACY), 1000),
                scaled(fix.applyAsInt(Column.ALTITUDE), 1000),
                scaled(fix.applyAsInt(Column.SPEED), 1000),
                scaled(fix.applyAsInt(Column.COURSE), 100),
                localities.apply(cell(lon, lat)));
    }

    /** The level-16 cell of a position in 1e-7 degrees. */
    static long cell(int lon, int lat) {
        return ZOrder.parent(ZOrder.codeOf(lon, lat), Gazetteer.LEVEL);
    }

    static double scaled(int value, double perUnit) {
        return value == DayTable.NONE ? Double.NaN : value / perUnit;
    }
}
