package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.ItemScan.Wanted;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.EntryMerger;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** What happened in some time, each thing with all that states it. */
final class Things {
    /** A photo may be stated so much earlier or later by a clock of another time zone, milliseconds. */
    private static final long CONTEXT = 15 * 3_600_000;

    /** Most rows that are read for one answer. */
    private static final int MOST = 50_000;

    private static final List<String> KINDS = ObservationKind.ENTRIES.stream()
            .filter(kind -> kind != ObservationKind.EVENT)
            .map(ObservationKind::code)
            .toList();

    private Things() {}

    /** The things that overlap a period, the most telling statement first. @param viewer time zone of what has none */
    static List<List<Told>> in(LakeSnapshot snapshot, Period period, ZoneId viewer) {
        var wide = new Period(period.from() - CONTEXT, period.to() + CONTEXT);
        Supplier<RowSet<Row>> rows = ItemScan.begin(snapshot, Wanted.brief(wide, KINDS, MOST));
        List<Told> all = new ArrayList<>();
        for (Row row : rows.get()) {
            if (row.getOffsetDateTime(ItemScan.START) != null) {
                all.add(Told.of(row));
            }
        }
        Set<String> ofOthers = snapshot.ofOthers(
                all.stream().map(told -> told.entry().source()).toList());
        all.removeIf(told -> ofOthers.contains(told.entry().source()));
        all.addAll(Appointments.in(snapshot, period, viewer));
        Map<Entry, Told> byEntry = new HashMap<>();
        all.forEach(told -> byEntry.put(told.entry(), told));
        return EntryMerger.merge(List.copyOf(byEntry.keySet())).stream()
                .filter(thing -> overlaps(thing.getFirst(), period))
                .map(thing -> thing.stream()
                        .map(entry -> Objects.requireNonNull(byEntry.get(entry)))
                        .toList())
                .toList();
    }

    private static boolean overlaps(Entry entry, Period period) {
        return entry.start() < period.to() && (entry.start() >= period.from() || entry.end() > period.from());
    }
}
