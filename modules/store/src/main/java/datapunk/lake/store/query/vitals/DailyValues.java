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
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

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
        for (int first = from; first < to; first += DAYS_AT_ONCE) {
            int end = Math.min(to, first + DAYS_AT_ONCE);
            Period period = Period.days(first - MARGIN, end + MARGIN);
            var some = kind == ObservationKind.SLEEP
                    ? sleep(period)
                    : kind.isCounter() ? totals(kind, period) : means(kind, period);
            days.putAll(some.subMap(first, end));
        }
        reported.forEach((day, value) -> days.merge(
                day,
                DayValue.of(value),
                (measured, whole) -> kind.isCounter() && whole.value() > measured.value() ? whole : measured));
        return days;
    }

    private NavigableMap<Integer, DayValue> totals(ObservationKind kind, Period period) {
        Map<Integer, DayCounter> counters = new HashMap<>();
        SeriesScan.visitOwn(
                snapshot, kind, period, day -> countQuarters(day, counters), day -> countSamples(day, counters));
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
    private NavigableMap<Integer, DayValue> means(ObservationKind kind, Period period) {
        Map<Long, Mean> quarters = new HashMap<>();
        SeriesScan.visitOwn(snapshot, kind, period, day -> addQuarters(day, quarters), _ -> {});
        Map<Integer, Mean> means = new HashMap<>();
        quarters.forEach((quarter, mean) -> means.computeIfAbsent(calendar.dayOf(quarter * QUARTER), _ -> new Mean())
                .add(mean.value()));
        NavigableMap<Integer, DayValue> days = new TreeMap<>();
        means.forEach((day, mean) -> days.put(day, mean.value()));
        return days;
    }

    private void addQuarters(SourceDay<Rollup> day, Map<Long, Mean> quarters) {
        Rollup rollup = day.content();
        for (int i = 0; i < rollup.size(); i++) {
            quarters.computeIfAbsent(Math.floorDiv(start(day, i), QUARTER), _ -> new Mean())
                    .add(rollup.n()[i], rollup.sum()[i], rollup.min()[i], rollup.max()[i]);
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
