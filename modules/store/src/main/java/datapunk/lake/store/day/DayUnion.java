package datapunk.lake.store.day;

import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.store.block.DayMerge;
import datapunk.lake.store.block.DayPositions;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.day.StoredDays.Known;
import datapunk.lake.store.day.StoredDays.Merged;
import datapunk.lake.store.day.Supports.Support;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Adds the observations that readings state to the days of one stream: the set union of the observations and of their
 * support. Runs within a transaction that holds the stream's lock.
 */
public final class DayUnion<T extends DayTable<T>> {
    /** Number of observations, old and new, that are merged at a time, about; limits the memory. */
    private static final int OBSERVATIONS_AT_ONCE = 1 << 18;

    private final StoredDays<T> stored;
    private final Supports supports;

    /** A union with these days. @param supports who states them */
    public DayUnion(StoredDays<T> stored, Supports supports) {
        this.stored = stored;
        this.supports = supports;
    }

    /** One day of a contribution. @param index of the contribution @param offsets where its records begin */
    private record Reported<T extends DayTable<T>>(int index, DaySlice<T> slice, Offsets offsets) {}

    /** The same with its hash and what is stored of the day. */
    private record Incoming<T extends DayTable<T>>(
            int index, DaySlice<T> slice, Offsets offsets, byte[] hash, Known known) {
        boolean existed() {
            return known.n() > 0;
        }

        boolean differs() {
            return existed() && !known.isSplit() && (hash.length == 0 || !Arrays.equals(known.hash(), hash));
        }

        /** Number of observations to be processed. */
        long weight() {
            return slice.size() + (differs() || known.isSplit() ? known.weight() : 0);
        }

        /** The union with what is stored. @param content null when that is the same, or nothing */
        Merged<T> merge(@Nullable DaySlice<T> content, SupportBitmap others, StoredDays<T> stored) {
            DayMerge<T> merge = !existed()
                    ? DayMerge.ofNewDay(slice)
                    : content == null ? DayMerge.unchanged(slice) : DayMerge.of(slice, content, others::contains);
            return new Merged<>(
                    merge, existed(), content != null && merge.changed() ? stored.hash(merge.merged()) : hash);
        }
    }

    /**
     * Adds the contributions as if one after the other, and returns what became of each. Days are independent of each other,
     * so they are written in rounds: the n-th round has the n-th contribution to every day.
     */
    public List<Counts> add(List<Contribution<T>> contributions) throws SQLException {
        List<Counts> counts = new ArrayList<>();
        List<Map<Integer, Reported<T>>> rounds = new ArrayList<>();
        Map<Integer, Integer> roundsOfDay = new HashMap<>();
        for (Contribution<T> contribution : contributions) {
            T observations = contribution.observations();
            T table = observations.normalized();
            Map<Integer, Offsets> offsets = offsets(observations);
            for (DaySlice<T> slice : days(table)) {
                int round = roundsOfDay.merge(slice.day(), 1, Integer::sum) - 1;
                if (round == rounds.size()) {
                    rounds.add(new TreeMap<>());
                }
                rounds.get(round)
                        .put(
                                slice.day(),
                                new Reported<>(counts.size(), slice, offsets.getOrDefault(slice.day(), new Offsets())));
            }
            counts.add(new Counts(observations.size(), 0, observations.size() - table.size(), 0, 0));
        }
        for (Map<Integer, Reported<T>> round : rounds) {
            addRound(round, contributions, counts);
        }
        return counts;
    }

    private void addRound(Map<Integer, Reported<T>> round, List<Contribution<T>> contributions, List<Counts> counts)
            throws SQLException {
        Map<Integer, Known> known = stored.known(round.keySet());
        List<Incoming<T>> days = new ArrayList<>();
        long weight = 0;
        for (Reported<T> reported : round.values()) {
            DaySlice<T> slice = reported.slice();
            var day = new Incoming<>(
                    reported.index(),
                    slice,
                    reported.offsets(),
                    stored.hash(slice),
                    known.getOrDefault(slice.day(), Known.NOTHING));
            if (day.known().isSplit()) {
                Contribution<T> contribution = contributions.get(day.index());
                supports.requireRoom(slice.day(), day.known().n(), contribution.reading(), contribution.earlier());
            }
            if (!days.isEmpty() && weight + day.weight() > OBSERVATIONS_AT_ONCE) {
                write(days, contributions, counts);
                days.clear();
                weight = 0;
            }
            days.add(day);
            weight += day.weight();
        }
        write(days, contributions, counts);
    }

    /** Byte offsets of the first and last record of a day. */
    private static final class Offsets {
        private long first = Long.MAX_VALUE;
        private long last;
    }

    /** Where the records of each day begin, also of those that are stated twice. */
    private static Map<Integer, Offsets> offsets(DayTable<?> observations) {
        Map<Integer, Offsets> offsets = new HashMap<>();
        Offsets current = new Offsets();
        for (int row = 0; row < observations.size(); row++) {
            if (row == 0 || observations.day(row) != observations.day(row - 1)) {
                current = offsets.computeIfAbsent(observations.day(row), day -> new Offsets());
            }
            current.first = Math.min(current.first, observations.position(row));
            current.last = Math.max(current.last, observations.position(row));
        }
        return offsets;
    }

    private static <T extends DayTable<T>> List<DaySlice<T>> days(T table) {
        List<DaySlice<T>> days = new ArrayList<>();
        for (int from = 0; from < table.size(); ) {
            int to = table.endOfDay(from);
            days.add(new DaySlice<>(table, from, to));
            from = to;
        }
        return days;
    }

    private void write(List<Incoming<T>> days, List<Contribution<T>> contributions, List<Counts> counts)
            throws SQLException {
        Map<Integer, DaySlice<T>> contents = stored.contents(days.stream()
                .filter(Incoming::differs)
                .map(day -> day.slice().day())
                .toList());
        Map<Integer, Map<UUID, Support>> before = supports(days);
        Map<Integer, Merged<T>> changed = new TreeMap<>();
        Map<Integer, Map<UUID, Support>> supported = new TreeMap<>();
        for (Incoming<T> incoming : days) {
            Contribution<T> contribution = contributions.get(incoming.index());
            int day = incoming.slice().day();
            Map<UUID, Support> old = before.getOrDefault(day, Map.of());
            SupportBitmap others = union(incoming.known().n(), old, contribution.earlier());
            DayPositions merge;
            if (incoming.known().isSplit()) {
                merge = stored.addToSplitDay(incoming.slice(), others::contains);
            } else {
                Merged<T> merged = incoming.merge(contents.get(day), others, stored);
                merge = merged.merge();
                if (merge.changed()) {
                    changed.put(day, merged);
                }
            }
            var added = new Counts(0, merge.stored(), merge.duplicate(), merge.superseded(), 0);
            counts.set(incoming.index(), counts.get(incoming.index()).plus(added));
            Map<UUID, Support> now = supports(merge, incoming.offsets(), old, contribution.reading());
            if (!now.equals(old)) {
                supported.put(day, now);
            }
        }
        stored.write(changed);
        supports.remove(supported.keySet().stream().filter(before::containsKey).toList());
        supports.insert(supported);
    }

    private Map<Integer, Map<UUID, Support>> supports(List<Incoming<T>> days) throws SQLException {
        Map<Integer, Integer> sizes = new TreeMap<>();
        for (Incoming<T> day : days) {
            if (day.existed()) {
                sizes.put(day.slice().day(), day.known().n());
            }
        }
        return supports.of(sizes);
    }

    /** The observations that not only the given readings state. */
    private static SupportBitmap union(int size, Map<UUID, Support> supports, Set<UUID> without) {
        SupportBitmap others = without.isEmpty() ? SupportBitmap.all(size) : SupportBitmap.of(size);
        for (var support : supports.entrySet()) {
            if (!without.isEmpty() && !without.contains(support.getKey())) {
                others = others.union(support.getValue().bitmap());
            }
        }
        return others;
    }

    /** Who states a day after the union. */
    private static Map<UUID, Support> supports(
            DayPositions merge, Offsets offsets, Map<UUID, Support> old, UUID reading) {
        int size = merge.size();
        Map<UUID, Support> now = new TreeMap<>();
        old.forEach(
                (id, support) -> now.put(id, merge.changed() ? support.moved(size, merge.oldPositions()) : support));
        var statement = new Support(SupportBitmap.of(size, merge.newPositions()), offsets.first, offsets.last);
        now.merge(reading, statement, Support::or);
        return now;
    }
}
