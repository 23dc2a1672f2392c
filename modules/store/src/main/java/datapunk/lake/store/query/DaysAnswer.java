package datapunk.lake.store.query;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Fix;
import datapunk.lake.store.query.area.AreaFilter;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.BlockScan;
import datapunk.lake.store.query.scan.CellScan;
import datapunk.lake.store.query.scan.DayKey;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Answers on which days there are fixes in an area: from the index where that is exact, else from the fixes. */
final class DaysAnswer {
    private final LakeSnapshot snapshot;
    private final AreaFilter areaFilter;
    private final Period period;
    private final Map<DayKey, Long> counts = new HashMap<>();
    private final TreeSet<DayKey> uncertain = new TreeSet<>();
    private final TreeMap<Integer, Map<Long, Long>> localities = new TreeMap<>();

    private DaysAnswer(LakeSnapshot snapshot, AreaFilter areaFilter, Period period) {
        this.snapshot = snapshot;
        this.areaFilter = areaFilter;
        this.period = period;
    }

    static Answer of(LakeSnapshot snapshot, Question.Days question) {
        var days = new DaysAnswer(snapshot, AreaFilter.of(question.area()), question.period());
        TreeMap<Integer, Long> found = days.count(true);
        Map<Integer, Town> names = days.names();
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("days");
            for (var day : found.entrySet()) {
                Town town = names.getOrDefault(day.getKey(), Town.UNKNOWN);
                out.writeStartObject();
                out.writeStringField("day", LocalDate.ofEpochDay(day.getKey()).toString());
                out.writeNumberField("count", day.getValue());
                out.writeStringField("country", town.country());
                out.writeStringField("town", town.name());
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    /** Number of fixes of each day that has any. */
    static TreeMap<Integer, Long> counts(LakeSnapshot snapshot, AreaFilter areaFilter, Period period) {
        return new DaysAnswer(snapshot, areaFilter, period).count(false);
    }

    private record Town(String country, String name) {
        static final Town UNKNOWN = new Town("", "");
    }

    private TreeMap<Integer, Long> count(boolean withLocalities) {
        if (period.from() < period.to()) {
            new CellScan(snapshot, areaFilter, period).each(withLocalities, (key, cell, n, locality, inside) -> {
                counts.merge(key, (long) n, Long::sum);
                if (!inside || cut(key.day())) {
                    uncertain.add(key);
                }
                if (withLocalities) {
                    localities.computeIfAbsent(key.day(), d -> new HashMap<>()).merge(locality, (long) n, Long::sum);
                }
            });
        }
        countFixes();
        var days = new TreeMap<Integer, Long>();
        counts.forEach((key, n) -> {
            if (n > 0) {
                days.merge(key.day(), n, Long::sum);
            }
        });
        return days;
    }

    /** Whether the period covers only a part of the day. */
    private boolean cut(int day) {
        return period.from() > day * Fix.DAY || period.to() < (day + 1) * Fix.DAY;
    }

    private void countFixes() {
        uncertain.forEach(key -> counts.put(key, 0L));
        BlockScan.keys(snapshot, List.copyOf(uncertain), period, (of, time, lon, lat, fraction) -> {
            if (period.contains(time) && areaFilter.has(lon / 1e7, lat / 1e7)) {
                counts.merge(of, 1L, Long::sum);
            }
        });
    }

    /** The most frequent locality of each day; of equals the one with the smallest id. */
    private Map<Integer, Town> names() {
        var mostFrequent = new HashMap<Integer, Long>();
        localities.forEach((day, found) -> {
            long best = 0;
            long bestCount = 0;
            for (var locality : found.entrySet()) {
                long n = locality.getValue();
                if (locality.getKey() != 0 && (n > bestCount || n == bestCount && locality.getKey() < best)) {
                    best = locality.getKey();
                    bestCount = n;
                }
            }
            mostFrequent.put(day, best);
        });
        Set<Long> ids = new HashSet<>(mostFrequent.values());
        var names = new HashMap<Long, Town>();
        if (!ids.isEmpty()) {
            for (Row row : snapshot.localities(ids)) {
                names.put(row.getLong(0), new Town(row.getString(1), row.getString(2)));
            }
        }
        var ofDay = new HashMap<Integer, Town>();
        mostFrequent.forEach((day, id) -> ofDay.put(day, names.getOrDefault(id, Town.UNKNOWN)));
        return ofDay;
    }
}
