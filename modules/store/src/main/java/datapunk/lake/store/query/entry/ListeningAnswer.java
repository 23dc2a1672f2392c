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
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The top artists, tracks and shows of some periods. It counts the plays that the days show, a few months at a time. */
public final class ListeningAnswer {

    private static final int ITEMS_AT_ONCE = 4_000;

    /** Reading a few days that are not needed costs less than another query. */
    private static final int MAX_GAP_DAYS = 30;

    private ListeningAnswer() {}

    /** The totals and lists. */
    public static Answer of(LakeSnapshot snapshot, EntryQuestions.Listening question) {
        NavigableMap<Long, Period> wanted = new TreeMap<>();
        question.periods().forEach(period -> wanted.put(period.from(), period));
        try (var budget = new EntryMemory()) {
            var tally = new ListeningTally(budget);
            for (Period batch : batches(snapshot, wanted)) {
                try (var batchBudget = new EntryMemory()) {
                    for (List<Told> play : Things.audio(snapshot, batch, ZoneId.of(question.zone()), batchBudget)) {
                        long start = play.getFirst().entry().start();
                        if (overlaps(wanted, start, start + 1)) {
                            tally.add(play);
                        }
                    }
                }
            }
            return JsonAnswer.of(snapshot, out -> tally.write(out, question.limit()));
        }
    }

    /** The records that are left out before plays are matched. */
    public static Answer listCopies(LakeSnapshot snapshot, EntryQuestions.PlayCopies question) {
        List<String> ids = new ArrayList<>();
        for (Period batch :
                batches(snapshot, new TreeMap<>(Map.of(question.period().from(), question.period())))) {
            var from = ItemScan.time(batch.from() - Fix.DAY);
            var to = ItemScan.time(batch.to() + Fix.DAY);
            if (snapshot.rows("play_ambiguous", from, to).isEmpty()) {
                snapshot.rows("play_offline_copies", from, to)
                        .forEach(row -> ids.add(new ItemId(row.getLong(0), row.getUUID(1)).text()));
                continue;
            }
            try (var budget = new EntryMemory()) {
                List<Told> all = Things.readAudio(snapshot, batch, ZoneId.of(question.zone()), budget);
                Set<Told> kept = Set.copyOf(Things.removeCopies(snapshot, new ArrayList<>(all)));
                all.stream()
                        .filter(told -> !kept.contains(told))
                        .forEach(told -> ids.add(told.storedId().text()));
            }
        }
        return JsonAnswer.of(snapshot, out -> {
            out.writeFieldName("copies");
            out.writeArray(ids.toArray(String[]::new), 0, ids.size());
        });
    }

    /** Disjoint periods that cover the wanted days with plays. A day more on each side covers wall-clock times. */
    private static List<Period> batches(LakeSnapshot snapshot, NavigableMap<Long, Period> wanted) {
        List<Period> batches = new ArrayList<>();
        long items = 0;
        long from = wanted.isEmpty() ? 0 : wanted.firstKey();
        long to = wanted.values().stream().mapToLong(Period::to).max().orElse(0);
        for (Row row : snapshot.rows("play_days", Math.floorDiv(from, Fix.DAY) - 1, Math.floorDiv(to, Fix.DAY) + 1)) {
            Period days = Period.days(row.getInteger(0) - 1, row.getInteger(0) + 2);
            if (!overlaps(wanted, days.from(), days.to())) {
                continue;
            }
            long end = batches.isEmpty() ? Long.MIN_VALUE : batches.getLast().to();
            boolean extendsLast = items < ITEMS_AT_ONCE && days.from() <= end + (MAX_GAP_DAYS * Fix.DAY);
            batches.add(new Period(extendsLast ? batches.removeLast().from() : Math.max(end, days.from()), days.to()));
            items = (extendsLast ? items : 0) + row.getLong(1);
        }
        return batches;
    }

    private static boolean overlaps(NavigableMap<Long, Period> periods, long from, long to) {
        Map.Entry<Long, Period> last = periods.lowerEntry(to);
        return last != null && last.getValue().to() > from;
    }
}
