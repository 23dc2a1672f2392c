package datapunk.lake.store.query.vitals;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.SeriesScan;
import datapunk.lake.store.query.scan.SeriesScan.SourceDay;
import datapunk.lake.store.rollup.Rollup;
import datapunk.lake.store.rollup.RollupConsumer;
import io.vertx.sqlclient.Row;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads one value per local day for a kind of health data. */
final class DailyValues {
    /** Days that are in memory together. */
    private static final int DAYS_AT_ONCE = 180;
    /** A local day's records can start this many UTC days earlier or later. */
    private static final int MARGIN = 2;

    private static final long QUARTER = RollupConsumer.QUARTER * 60_000L;

    /** Their measurements are stored with the date and time on the user's clock, as if that were UTC. */
    private static final Set<String> WALL_CLOCK_FEEDS = Set.of("fitbit.local", "fitbit.day");

    private final LakeSnapshot snapshot;
    private final LocalCalendar calendar;

    DailyValues(LakeSnapshot snapshot, LocalCalendar calendar) {
        this.snapshot = snapshot;
        this.calendar = calendar;
    }

    /**
     * The days from {@code from} to before {@code to} that have data.
     *
     * @param reported what sources report for whole days; it replaces a lower total or a missing mean
     */
    NavigableMap<Integer, DayValue> read(ObservationKind kind, int from, int to, Map<Integer, Double> reported) {
        NavigableMap<Integer, DayValue> days = new TreeMap<>();
        Supplier<NavigableMap<Integer, DayValue>> waiting = TreeMap::new;
        for (int first = from; first < to; first += DAYS_AT_ONCE) {
            // The database reads the next days while the previous ones are summed up.
            var next = begin(kind, first, Math.min(to, first + DAYS_AT_ONCE));
            days.putAll(waiting.get());
            waiting = next;
        }
        days.putAll(waiting.get());
        reported.forEach((day, value) -> days.merge(
                day,
                DayValue.of(value),
                (measured, whole) -> kind.isCounter() && whole.value() > measured.value() ? whole : measured));
        return days;
    }

    private Supplier<NavigableMap<Integer, DayValue>> begin(ObservationKind kind, int from, int to) {
        Period period = Period.days(from - MARGIN, to + MARGIN);
        if (kind == ObservationKind.SLEEP) {
            return () -> sleep(period).subMap(from, true, to, false);
        }
        Supplier<List<Row>> rows = SeriesScan.beginOwn(snapshot, kind, period);
        return () -> (kind.isCounter() ? totals(kind, rows.get()) : means(kind, period, rows.get()))
                .subMap(from, true, to, false);
    }

    private NavigableMap<Integer, DayValue> totals(ObservationKind kind, List<Row> rows) {
        Map<Integer, DayCounter> counters = new HashMap<>();
        SeriesScan.visitOwn(
                snapshot, kind, rows, day -> countQuarters(day, counters), day -> countSamples(day, counters));
        NavigableMap<Integer, DayValue> days = new TreeMap<>();
        counters.forEach((day, counter) -> days.put(day, DayValue.of(counter.total())));
        return days;
    }

    private void countQuarters(SourceDay<Rollup> day, Map<Integer, DayCounter> counters) {
        Rollup rollup = day.content();
        for (int i = 0; i < rollup.size(); i++) {
            long start = start(day, i);
            counters.computeIfAbsent(calendar.dayOf(start), _ -> new DayCounter())
                    .add(day.feed(), start, start + QUARTER, rollup.sum()[i]);
        }
    }

    /** The instant at which a quarter hour of a day starts. */
    private long start(SourceDay<Rollup> day, int index) {
        long sinceMidnight = day.content().at()[index] * QUARTER;
        return WALL_CLOCK_FEEDS.contains(day.feed())
                ? Math.min(calendar.start(day.day()) + sinceMidnight, calendar.start(day.day() + 1) - QUARTER)
                : (day.day() * Fix.DAY) + sinceMidnight;
    }

    /** A long sample belongs to the day of its middle, so that a day's total from another time zone keeps its date. */
    private void countSamples(SourceDay<MeasurementTable> day, Map<Integer, DayCounter> counters) {
        MeasurementTable table = day.content();
        DaySlice<MeasurementTable> slice = DaySlice.whole(table);
        Map<Long, String> sources = new HashMap<>();
        for (int row = 0; row < table.size(); row++) {
            if (!slice.repeatsKey(row)) {
                long start = table.time(row);
                long length = table.interval(row) == MeasurementTable.NONE ? 0 : table.interval(row);
                long time = length > QUARTER ? start + Math.min(length, Fix.DAY) / 2 : start;
                String source = sources.computeIfAbsent(table.devices()[row], device -> day.feed() + " " + device);
                counters.computeIfAbsent(calendar.dayOf(time), _ -> new DayCounter())
                        .add(source, start, start + length, table.value(row));
            }
        }
    }

    /** Every quarter hour has the same weight, however many sources measured it and however often. */
    private NavigableMap<Integer, DayValue> means(ObservationKind kind, Period period, List<Row> rows) {
        long origin = (period.firstDay() - MARGIN) * Fix.DAY;
        @Nullable Mean[] quarters = new Mean[(int) (((period.endDay() + MARGIN) * Fix.DAY - origin) / QUARTER)];
        SeriesScan.visitOwn(snapshot, kind, rows, day -> addQuarters(day, origin, quarters), _ -> {});
        Map<Integer, Mean> means = new HashMap<>();
        var ofDay = new Mean();
        long dayEnd = Long.MIN_VALUE;
        for (int i = 0; i < quarters.length; i++) {
            Mean quarter = quarters[i];
            if (quarter == null) {
                continue;
            }
            long start = origin + (i * QUARTER);
            if (start >= dayEnd) {
                int day = calendar.dayOf(start);
                ofDay = means.computeIfAbsent(day, _ -> new Mean());
                dayEnd = calendar.start(day + 1);
            }
            ofDay.add(quarter.value());
        }
        NavigableMap<Integer, DayValue> days = new TreeMap<>();
        means.forEach((day, mean) -> days.put(day, mean.value()));
        return days;
    }

    /** The first of the quarters starts at the instant {@code origin}. */
    private void addQuarters(SourceDay<Rollup> day, long origin, @Nullable Mean[] quarters) {
        Rollup rollup = day.content();
        for (int i = 0; i < rollup.size(); i++) {
            int index = (int) ((start(day, i) - origin) / QUARTER);
            Mean quarter = Objects.requireNonNullElseGet(quarters[index], Mean::new);
            quarter.add(rollup.n()[i], rollup.sum()[i], rollup.min()[i], rollup.max()[i]);
            quarters[index] = quarter;
        }
    }

    /** The nights that end on the days from {@code from} to before {@code to}. */
    List<Nights.Night> nights(int from, int to) {
        List<Nights.Night> nights = new ArrayList<>();
        for (int first = from; first < to; first += DAYS_AT_ONCE) {
            int end = Math.min(to, first + DAYS_AT_ONCE);
            for (Nights.Night night : nights(Period.days(first - MARGIN, end + MARGIN))) {
                if (dayOf(night) >= first && dayOf(night) < end) {
                    nights.add(night);
                }
            }
        }
        return nights;
    }

    private List<Nights.Night> nights(Period period) {
        return Nights.of(SleepRecords.read(snapshot, period, calendar));
    }

    /** A night counts on the day when it ends. */
    int dayOf(Nights.Night night) {
        return calendar.dayOf(night.end() - 1);
    }

    /** The time zone in which the day of a night begins. */
    ZoneId zoneOf(Nights.Night night) {
        return calendar.zone(dayOf(night));
    }

    /** Seconds of sleep. */
    private NavigableMap<Integer, DayValue> sleep(Period period) {
        NavigableMap<Integer, DayValue> days = new TreeMap<>();
        for (Nights.Night night : nights(period)) {
            int day = dayOf(night);
            DayValue earlier = days.getOrDefault(day, DayValue.of(0));
            double seconds = earlier.value() + night.counted() / 1000.0;
            Map<Nights.State, Double> phases = new HashMap<>(earlier.phases());
            Nights.PHASES.forEach(phase -> phases.merge(phase, night.millis(phase) / 1000.0, Double::sum));
            days.put(day, new DayValue(seconds, seconds, seconds, earlier.isInBed() || night.isInBed(), phases));
        }
        return days;
    }
}
