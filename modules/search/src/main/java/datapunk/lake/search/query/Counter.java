package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchResults.Counts;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Kinds;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts results by kind and day. */
final class Counter {
    /** Days from 1970 to 2059 are counted in an array, and the rare others in a map. */
    private static final int USUAL_DAYS = 1 << 15;

    private final RecordFilter filter;
    private final long offset;
    private final long[] kinds = new long[Kinds.COUNT];
    private final int[] usualDays = new int[USUAL_DAYS];
    private final Map<Long, Integer> otherDays = new HashMap<>();

    Counter(RecordFilter filter) {
        this.filter = filter;
        this.offset = filter.offset();
    }

    /** Counts a result, and returns its time. */
    long add(Columns document) throws IOException {
        kinds[document.kind()]++;
        long time = filter.readTime(document);
        if (time != FeedItem.NO_TIME) {
            long day = Math.floorDiv(time + offset, Fix.DAY);
            if (day >= 0 && day < USUAL_DAYS) {
                usualDays[(int) day]++;
            } else {
                otherDays.merge(day, 1, Integer::sum);
            }
        }
        return time;
    }

    /** A time before which none of this many newest results lies, or the smallest value. */
    long findStartOfNewest(int results) {
        int left = results;
        for (int day = USUAL_DAYS - 1; day >= 0; day--) {
            left -= usualDays[day];
            if (left <= 0) {
                return day * Fix.DAY - offset;
            }
        }
        return Long.MIN_VALUE;
    }

    Counts counts() {
        Map<String, Long> byKind = new HashMap<>();
        for (int kind = 0; kind < kinds.length; kind++) {
            if (kinds[kind] > 0) {
                byKind.merge(Kinds.code(kind), kinds[kind], Long::sum);
            }
        }
        Map<LocalDate, Integer> byDay = new TreeMap<>();
        otherDays.forEach((day, count) -> byDay.put(LocalDate.ofEpochDay(day), count));
        for (int day = 0; day < USUAL_DAYS; day++) {
            if (usualDays[day] > 0) {
                byDay.put(LocalDate.ofEpochDay(day), usualDays[day]);
            }
        }
        Map<Integer, Long> byYear = new HashMap<>();
        byDay.forEach((day, count) -> byYear.merge(day.getYear(), (long) count, Long::sum));
        return new Counts(Arrays.stream(kinds).sum(), byKind, byYear, List.copyOf(byDay.keySet()));
    }
}
