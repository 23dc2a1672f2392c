package datapunk.lake.timeline.track;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All days of one device, and what they suggest about its use. Days count from 1970, UTC. */
final class DeviceHistory {
    /** Days before and after a day that are compared. */
    private static final int NEAR = 7;
    /** A day's travel counts up to this distance, metres. */
    private static final double MOST_TRAVEL = 30_000;

    private static final double LEAVES = 500;
    /** Devices this far apart are in different towns, metres. */
    private static final double OTHER_TOWN = 20_000;
    /** For so many days a silent device is assumed to be where it was last seen, or will be seen next. */
    private static final int LONGEST_SILENCE = 30;

    private final long id;
    private final TreeMap<Integer, DeviceDay> days = new TreeMap<>();

    DeviceHistory(long id, List<DeviceDay> recorded) {
        this.id = id;
        recorded.forEach(day -> days.put(day.day(), day));
    }

    long id() {
        return id;
    }

    Collection<DeviceDay> days() {
        return days.values();
    }

    @Nullable
    DeviceDay on(int day) {
        return days.get(day);
    }

    int firstDay() {
        return days.firstKey();
    }

    int lastDay() {
        return days.lastKey();
    }

    /** Share of its days on which it left its place, not counting recorded activities. */
    double shareOfDaysOut() {
        return (double) days().stream()
                        .filter(d -> d.metres() > LEAVES && !usage(d.day()).isRecorder)
                        .count()
                / days.size();
    }

    /**
     * How a device was used in the two weeks around a day.
     *
     * @param isRecorder whether it mostly recorded activities, like a watch or a bike computer
     */
    record Usage(int days, int hours, double metres, boolean isRecorder) {}

    Usage usage(int day) {
        int count = 0;
        int hours = 0;
        int recordings = 0;
        double metres = 0;
        for (DeviceDay near : days.subMap(day - NEAR, day + NEAR + 1).values()) {
            count++;
            hours += near.hours();
            recordings += near.isRecording() ? 1 : 0;
            metres += Math.min(MOST_TRAVEL, near.metres());
        }
        return new Usage(count, hours, metres, count > 0 && 2 * recordings >= count);
    }

    /** Whether this device was in another town when a regularly used one fell silent before a day, or woke after it. */
    boolean wasLeftBehindBy(DeviceHistory regular, int day) {
        var before = regular.days.lowerEntry(day);
        var after = regular.days.higherEntry(day);
        return (before != null && wasElsewhere(regular, before.getValue().last(), before.getKey(), day))
                || (after != null && wasElsewhere(regular, after.getValue().first(), after.getKey(), day));
    }

    private boolean wasElsewhere(DeviceHistory regular, Sighting seen, int seenDay, int day) {
        if (Math.abs(day - seenDay) > LONGEST_SILENCE || 3 * regular.usage(seenDay).days < usage(seenDay).days) {
            return false;
        }
        Collection<DeviceDay> around = days.subMap(seenDay - 1, seenDay + 2).values();
        List<Sighting> own =
                around.stream().flatMap(d -> Stream.of(d.first(), d.last())).toList();
        return own.stream().anyMatch(s -> s.time() <= seen.time())
                && own.stream().anyMatch(s -> s.time() >= seen.time())
                && around.stream().allMatch(d -> d.last().metresTo(seen) > OTHER_TOWN + d.metres());
    }
}
