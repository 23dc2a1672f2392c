package datapunk.lake.store.day;

import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.day.Supports.Support;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Removes readings from the days of one stream: their support, and with it every observation that no other reading
 * states. Runs within a transaction that holds the stream's lock.
 */
public final class DayRemoval {
    private final StoredDays<?> stored;
    private final Supports supports;

    /** A removal from these days. @param supports who states them */
    public DayRemoval(StoredDays<?> stored, Supports supports) {
        this.stored = stored;
        this.supports = supports;
    }

    /** Removes the readings from these days, except for the spared observations. @return number of removed observations */
    public long remove(Collection<Integer> days, Set<UUID> readings, Map<Integer, SupportBitmap> spared)
            throws SQLException {
        Map<Integer, Integer> sizes = sizes(days);
        Map<Integer, Map<UUID, Support>> supported = supports.of(sizes);
        Map<Integer, SupportBitmap> remaining = new TreeMap<>();
        sizes.forEach((day, size) -> {
            Map<UUID, Support> left = supported.computeIfAbsent(day, _ -> new TreeMap<>());
            SupportBitmap kept = spared.getOrDefault(day, SupportBitmap.of(size));
            left.replaceAll((reading, support) -> readings.contains(reading)
                    ? new Support(support.bitmap().intersect(kept), support.first(), support.last())
                    : support);
            left.values().removeIf(support -> support.bitmap().isEmpty());
            remaining.put(day, union(size, left));
        });
        keep(remaining, supported);
        return sizes.values().stream().mapToLong(n -> n).sum()
                - remaining.values().stream().mapToLong(SupportBitmap::count).sum();
    }

    /**
     * Removes observations, whoever states them.
     *
     * @param remaining what stays of each day
     * @return number of removed observations that each reading stated
     */
    public Map<UUID, Long> remove(Map<Integer, SupportBitmap> remaining) throws SQLException {
        Map<Integer, Map<UUID, Support>> supported = supports.of(sizes(remaining.keySet()));
        Map<UUID, Long> removed = new TreeMap<>();
        supported.forEach((day, readings) -> {
            SupportBitmap staying = remaining.getOrDefault(day, SupportBitmap.of(0));
            readings.forEach((reading, support) -> {
                long gone = support.bitmap().countWithout(staying);
                if (gone > 0) {
                    removed.merge(reading, gone, Long::sum);
                }
            });
        });
        keep(remaining, supported);
        return removed;
    }

    /** Finds what would remain of each day without these readings. Changes nothing. */
    public Map<Integer, SupportBitmap> findRemaining(Collection<Integer> days, Set<UUID> readings) throws SQLException {
        Map<Integer, Integer> sizes = sizes(days);
        Map<Integer, Map<UUID, Support>> supported = supports.of(sizes);
        Map<Integer, SupportBitmap> remaining = new TreeMap<>();
        sizes.forEach((day, size) -> {
            Map<UUID, Support> left = new TreeMap<>(supported.getOrDefault(day, Map.of()));
            left.keySet().removeAll(readings);
            remaining.put(day, union(size, left));
        });
        return remaining;
    }

    private Map<Integer, Integer> sizes(Collection<Integer> days) throws SQLException {
        Map<Integer, Integer> sizes = new TreeMap<>();
        stored.known(days).forEach((day, known) -> sizes.put(day, known.n()));
        return sizes;
    }

    /** Keeps of each day what remains, and the support of it. */
    private void keep(Map<Integer, SupportBitmap> remaining, Map<Integer, Map<UUID, Support>> supported)
            throws SQLException {
        Map<Integer, Map<UUID, Support>> after = new TreeMap<>();
        List<Integer> gone = new ArrayList<>();
        Map<Integer, SupportBitmap> reduced = new TreeMap<>();
        remaining.forEach((day, staying) -> {
            if (staying.isEmpty()) {
                gone.add(day);
                return;
            }
            Map<UUID, Support> left = new TreeMap<>(supported.getOrDefault(day, Map.of()));
            if (!staying.isAll()) {
                reduced.put(day, staying);
                int[] at = staying.positions();
                left.replaceAll((id, support) -> support.moved(staying.count(), at));
                left.values().removeIf(support -> support.bitmap().isEmpty());
            }
            after.put(day, left);
        });
        stored.remove(gone);
        stored.reduce(reduced);
        supports.remove(remaining.keySet());
        supports.insert(after);
    }

    private static SupportBitmap union(int size, Map<UUID, Support> supports) {
        SupportBitmap all = SupportBitmap.of(size);
        for (Support support : supports.values()) {
            all = all.union(support.bitmap());
        }
        return all;
    }
}
