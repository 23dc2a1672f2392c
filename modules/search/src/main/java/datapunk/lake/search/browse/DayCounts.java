package datapunk.lake.search.browse;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.WallClock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Counts times by their local date. The zone's rules are applied once for each run of times with the same date. */
final class DayCounts {
    private final ZoneId zone;
    private final Map<LocalDate, int[]> counts = new HashMap<>();
    private Period sameDate = new Period(0, 0);
    private int[] count = new int[1];

    DayCounts(ZoneId zone) {
        this.zone = zone;
    }

    void add(long time) {
        if (time == FeedItem.NO_TIME) {
            return;
        }
        if (!sameDate.contains(time)) {
            Instant instant = Instant.ofEpochMilli(time);
            sameDate = new Period(time, WallClock.findNextDateOrOffset(time, zone));
            count = counts.computeIfAbsent(LocalDate.ofInstant(instant, zone), _ -> new int[1]);
        }
        count[0]++;
    }

    Map<String, Integer> toDates() {
        Map<String, Integer> dates = new TreeMap<>();
        counts.forEach((day, number) -> dates.put(day.toString(), number[0]));
        return dates;
    }
}
