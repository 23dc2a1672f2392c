package datapunk.lake.timeline.track;

import java.util.ArrayList;
import java.util.List;

/**
 * What one device recorded on one day.
 *
 * @param device any number that is the device's own
 * @param day days since 1970, UTC
 * @param metres diagonal of the box around all certain positions
 * @param hours number of hours with a position, 1 to 24
 * @param fixes number of positions
 * @param isRecording whether it looks like a recorded activity: dense, and on the move during most of its hours
 */
public record DeviceDay(
        long device, int day, double metres, int hours, int fixes, boolean isRecording, Sighting first, Sighting last) {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    /** A device whose positions span less than this has not moved, metres. */
    private static final double MOVED = 300;

    private static final int MOST_RECORDED_HOURS = 20;
    /** Least fixes per hour of a recorded activity. */
    private static final int DENSE = 20;

    /** Whether the device left its place. */
    boolean hasMoved() {
        return metres > MOVED;
    }

    /** Whether this day differs too little from an earlier state of it to choose the sources again. */
    public boolean isLike(DeviceDay earlier) {
        return hours == earlier.hours && isRecording == earlier.isRecording && range() == earlier.range();
    }

    /** Changes when the device first moves, and then whenever the extent doubles. */
    private int range() {
        return Integer.highestOneBit((int) (metres / MOVED));
    }

    /** The days of a device's track, in order. */
    public static List<DeviceDay> of(long device, Track track) {
        List<DeviceDay> days = new ArrayList<>();
        int next;
        for (int first = 0; first < track.size(); first = next) {
            next = track.firstFrom((Math.floorDiv(track.time(first), DAY) + 1) * DAY);
            days.add(of(device, track, first, next));
        }
        return days;
    }

    private static DeviceDay of(long device, Track track, int first, int end) {
        int hours = 0;
        int moving = 0;
        int next;
        for (int i = first; i < end; i = next) {
            next = track.firstFrom((Math.floorDiv(track.time(i), HOUR) + 1) * HOUR);
            hours++;
            moving += extent(track, i, next) > MOVED ? 1 : 0;
        }
        return new DeviceDay(
                device,
                (int) Math.floorDiv(track.time(first), DAY),
                extent(track, first, end),
                hours,
                end - first,
                2 * moving >= hours && hours <= MOST_RECORDED_HOURS && end - first >= DENSE * hours,
                Sighting.of(track, first),
                Sighting.of(track, end - 1));
    }

    private static double extent(Track track, int first, int end) {
        int west = Integer.MAX_VALUE;
        int south = Integer.MAX_VALUE;
        int east = Integer.MIN_VALUE;
        int north = Integer.MIN_VALUE;
        for (int i = first; i < end; i++) {
            if (!track.isCoarse(i)) {
                west = Math.min(west, track.lon(i));
                south = Math.min(south, track.lat(i));
                east = Math.max(east, track.lon(i));
                north = Math.max(north, track.lat(i));
            }
        }
        return east < west ? 0 : Metres.between(west, south, east, north, Math.cos(Math.toRadians(south / 1e7)));
    }
}
