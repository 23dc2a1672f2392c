package datapunk.lake.store.query.vitals;

import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.WallClock;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads the sleep records that count. */
final class SleepRecords {
    private static final int FEED = 3;
    private static final int NIGHT = 4;
    private static final int IS_STAGE = 5;
    private static final int IS_WALL_CLOCK = 6;
    private static final int OFFSET = 7;
    private static final int ASLEEP = 8;
    private static final long MINUTE = 60_000;

    private SleepRecords() {}

    /** Those that start in a period, ordered by start. */
    static List<Nights.Span> read(LakeSnapshot snapshot, Period period, LocalCalendar calendar) {
        List<Nights.Span> spans = new ArrayList<>();
        List<Nights.Span> summaries = new ArrayList<>();
        var fitbit = new FitbitSleep();
        Map<UUID, Long> offsets = new HashMap<>();
        for (Row row : snapshot.rows("vital_sleep", ItemScan.time(period.from()), ItemScan.time(period.to()))) {
            long start = row.getLong(0);
            long end = row.getLong(1);
            Nights.State state = Nights.State.of(row.getString(2));
            Double asleep = row.getDouble(ASLEEP);
            long awake = asleep == null ? 0 : Math.max(0, end - start - Math.round(asleep * MINUTE));
            if (!FitbitSleep.isFitbit(row.getString(FEED))) {
                (asleep == null ? spans : summaries).add(new Nights.Span(start, end, state, awake));
                continue;
            }
            // One offset for a whole night keeps its stages together when the clocks change.
            long offset = offsets.computeIfAbsent(row.getUUID(NIGHT), _ -> offset(row, calendar));
            long shift = row.getBoolean(IS_WALL_CLOCK) ? offset : 0;

            var span = new Nights.Span(start - shift, end - shift, state, awake);
            fitbit.add(row.getString(FEED), row.getUUID(NIGHT), row.getBoolean(IS_STAGE), span, offset);
        }
        spans.addAll(fitbit.spans());
        addSummaries(summaries, spans);
        spans.sort(Comparator.comparingLong(Nights.Span::start));
        return spans;
    }

    /** Adds the summaries of nights that have no other record of sleep. Of several versions, the most sleep counts. */
    private static void addSummaries(List<Nights.Span> summaries, List<Nights.Span> spans) {
        summaries.sort(Comparator.comparingLong(summary -> summary.start() + summary.awake() - summary.end()));
        for (Nights.Span summary : summaries) {
            if (spans.stream()
                    .filter(span -> span.state() != Nights.State.IN_BED && span.state() != Nights.State.AWAKE)
                    .noneMatch(span -> span.start() < summary.end() && summary.start() < span.end())) {
                spans.add(summary);
            }
        }
    }

    private static long offset(Row row, LocalCalendar calendar) {
        Double minutes = row.getDouble(OFFSET);
        long time = row.getLong(0);
        return minutes == null
                ? time - WallClock.toInstant(time, calendar.zone(LocalCalendar.utcDay(time)))
                : Math.round(minutes * MINUTE);
    }
}
