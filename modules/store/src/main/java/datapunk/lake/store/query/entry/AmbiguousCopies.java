package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the records whose zone was guessed, and which another export has at an instant that they can also mean. For
 * example, a search at "10:30 IST" is read as Indian time, while the JSON export has it at 10:30 in Ireland. One match among
 * many may be chance, so a third of the records with that zone name around a day must match.
 */
public final class AmbiguousCopies {
    private AmbiguousCopies() {}

    /**
     * Returns each copy with the record that it repeats.
     *
     * @param alternatives all records, each with the other instants that its time can mean
     */
    static Map<ItemId, ItemId> match(Map<ItemId, List<Long>> alternatives) {
        Map<List<Long>, List<ItemId>> byZoneName =
                alternatives.keySet().stream().collect(Collectors.groupingBy(id -> listShifts(id, alternatives)));
        Map<ItemId, ItemId> copies = new HashMap<>();
        byZoneName.forEach((shifts, guessed) -> {
            for (long shift : shifts) {
                Map<ItemId, ItemId> matched = new HashMap<>();
                for (ItemId id : guessed) {
                    var twin = new ItemId(id.time() + shift, id.item());
                    List<Long> twinShifts = listShifts(twin, alternatives);
                    if (alternatives.containsKey(twin) && !twinShifts.equals(shifts) && !twinShifts.contains(-shift)) {
                        matched.put(id, twin);
                    }
                }
                if (3 * matched.size() >= guessed.size()) {
                    copies.putAll(matched);
                }
            }
        });
        return copies;
    }

    private static List<Long> listShifts(ItemId id, Map<ItemId, List<Long>> alternatives) {
        return alternatives.getOrDefault(id, List.of()).stream()
                .map(other -> other - id.time())
                .toList();
    }

    /** Lists the copies that the days of a period leave out. */
    public static Answer list(LakeSnapshot snapshot, EntryQuestions.ActivityCopies question) {
        String[] ids = find(snapshot, question.period(), ZoneId.of(question.zone())).keySet().stream()
                .map(ItemId::text)
                .sorted()
                .toArray(String[]::new);
        return JsonAnswer.of(snapshot, out -> {
            out.writeFieldName("copies");
            out.writeArray(ids, 0, ids.length);
        });
    }

    /** Adds to the items of an entry their copies, which would appear once the entry is removed. */
    static List<ItemId> addTo(LakeSnapshot snapshot, List<ItemId> items, ZoneId viewer) {
        List<ItemId> all = new ArrayList<>(items);
        if (items.getFirst().hasTime()) {
            long time = items.getFirst().time();
            find(snapshot, new Period(time - Things.CONTEXT, time + Things.CONTEXT), viewer)
                    .forEach((copy, twin) -> {
                        if (items.contains(twin)) {
                            all.add(copy);
                        }
                    });
        }
        return all;
    }

    /** Returns each copy in a period with the record that it repeats. */
    static Map<ItemId, ItemId> find(LakeSnapshot snapshot, Period period, ZoneId viewer) {
        NavigableMap<Long, Map<ItemId, List<Long>>> byTime = new TreeMap<>();
        for (Row row : snapshot.rows(
                "entry_ambiguous",
                ItemScan.time(period.from() - 2 * Fix.DAY),
                ItemScan.time(period.to() + 2 * Fix.DAY))) {
            byTime.computeIfAbsent(row.getLong(0), _ -> new HashMap<>())
                    .put(new ItemId(row.getLong(0), row.getUUID(1)), Details.alternatives(row.getJsonObject(2)));
        }
        Map<ItemId, ItemId> copies = new HashMap<>();
        Long next = byTime.ceilingKey(period.from());
        while (next != null && next < period.to()) {
            LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(next), viewer);
            var day = new Period(
                    date.atStartOfDay(viewer).toInstant().toEpochMilli(),
                    date.plusDays(1).atStartOfDay(viewer).toInstant().toEpochMilli());
            Map<ItemId, List<Long>> around = new HashMap<>();
            byTime.subMap(day.from() - Things.CONTEXT, day.to() + Things.CONTEXT)
                    .values()
                    .forEach(around::putAll);
            Map<ItemId, ItemId> matched = match(around);
            matched.keySet().removeIf(copy -> !day.contains(copy.time()));
            copies.putAll(matched);
            next = byTime.ceilingKey(Math.max(day.to(), next + 1));
        }
        return copies;
    }
}
