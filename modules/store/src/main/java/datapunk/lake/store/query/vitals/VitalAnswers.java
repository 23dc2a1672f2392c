package datapunk.lake.store.query.vitals;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.entry.DayZones;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers the {@link VitalQuestions} about measurements and sleep. */
public final class VitalAnswers {
    private static final String[] MEASURED = Arrays.stream(ObservationKind.values())
            .filter(ObservationKind::isMeasured)
            .map(ObservationKind::code)
            .toArray(String[]::new);

    /** The first and last instant or day, both included. */
    private record Extent(long first, long last) {
        Extent with(Extent other) {
            return new Extent(Math.min(first, other.first), Math.max(last, other.last));
        }

        /** Those of some dates on which records between these instants can count. */
        Period within(Period dates) {
            int from = Math.max(dates.firstDay(), LocalCalendar.utcDay(first) - 1);
            return Period.days(from, Math.max(from, Math.min(dates.endDay(), LocalCalendar.utcDay(last) + 3)));
        }
    }

    private VitalAnswers() {}

    /** The kinds that have data. */
    public static Answer kinds(LakeSnapshot snapshot, VitalQuestions.Kinds question) {
        Map<Integer, LocalCalendar> calendars = new HashMap<>();
        LongUnaryOperator localDay = instant -> calendars
                .computeIfAbsent(
                        LocalCalendar.utcDay(instant), day -> LocalCalendar.of(snapshot, day, day + 1, question.zone()))
                .dayOf(instant);
        Map<ObservationKind, Extent> days = new EnumMap<>(ObservationKind.class);
        extents(snapshot)
                .forEach((kind, extent) -> days.put(
                        kind, new Extent(localDay.applyAsLong(extent.first()), localDay.applyAsLong(extent.last()))));
        reported(snapshot, Period.ALWAYS)
                .forEach((kind, values) ->
                        days.merge(kind, new Extent(values.firstKey(), values.lastKey()), Extent::with));
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("kinds");
            for (var kind : days.entrySet()) {
                out.writeStartObject();
                out.writeStringField("kind", kind.getKey().code());
                out.writeStringField("first", date(kind.getValue().first()));
                out.writeStringField("last", date(kind.getValue().last()));
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    /** The days with measurements, newest first. */
    public static Answer days(LakeSnapshot snapshot, VitalQuestions.Days question) {
        List<Long> instants = snapshot.rows("vital_days", (Object) MEASURED).stream()
                .flatMap(row -> Stream.of(row.getLong(0), row.getLong(1)))
                .toList();
        NavigableSet<Integer> days = new TreeSet<>();
        if (!instants.isEmpty()) {
            var calendar = LocalCalendar.of(
                    snapshot,
                    LocalCalendar.utcDay(instants.getFirst()),
                    LocalCalendar.utcDay(instants.getLast()),
                    question.zone());
            instants.forEach(instant -> days.add(calendar.dayOf(instant)));
        }
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("days");
            for (int day : days.descendingSet()) {
                out.writeString(date(day));
            }
            out.writeEndArray();
        });
    }

    /** The series that have data in the period. Days, months and years without data are left out. */
    public static Answer values(LakeSnapshot snapshot, VitalQuestions.Values question) {
        Map<ObservationKind, NavigableMap<Integer, DayValue>> series = read(snapshot, question);
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("series");
            for (var one : series.entrySet()) {
                if (!one.getValue().isEmpty()) {
                    write(out, one.getKey(), one.getValue(), question.by());
                }
            }
            out.writeEndArray();
        });
    }

    private static Map<ObservationKind, NavigableMap<Integer, DayValue>> read(
            LakeSnapshot snapshot, VitalQuestions.Values question) {
        Predicate<ObservationKind> isWanted =
                kind -> VitalQuestions.isSeries(kind) && question.kind().orElse(kind) == kind;
        Map<ObservationKind, Extent> extents = extents(snapshot);
        extents.keySet().removeIf(isWanted.negate());
        var reported = reported(snapshot, question.dates());
        Extent all = extents.values().stream().reduce(Extent::with).orElse(new Extent(0, 0));
        Period dates = all.within(question.dates());
        int from = dates.firstDay();
        int to = dates.endDay();
        DailyValues values = dailyValues(snapshot, dates, question.zone(), question.followsUser());
        Map<ObservationKind, NavigableMap<Integer, DayValue>> series = new EnumMap<>(ObservationKind.class);
        for (ObservationKind kind : ObservationKind.values()) {
            if (isWanted.test(kind)) {
                int end = extents.containsKey(kind) ? to : from;
                series.put(kind, values.read(kind, from, end, reported.getOrDefault(kind, new TreeMap<>())));
            }
        }
        return series;
    }

    private static DailyValues dailyValues(LakeSnapshot snapshot, Period dates, String zone, boolean followsUser) {
        return new DailyValues(
                snapshot,
                followsUser
                        ? LocalCalendar.of(snapshot, dates.firstDay(), dates.endDay(), zone)
                        : new LocalCalendar(new DayZones(List.of()), ZoneId.of(zone)));
    }

    /** Each night with the date on which it counts, and its seconds in each state. */
    public static Answer sleep(LakeSnapshot snapshot, VitalQuestions.Sleep question) {
        Period dates = extents(snapshot)
                .getOrDefault(ObservationKind.SLEEP, new Extent(0, 0))
                .within(question.dates());
        DailyValues values = dailyValues(snapshot, dates, question.zone(), question.followsUser());
        List<Nights.Night> nights = values.nights(dates.firstDay(), dates.endDay());
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("nights");
            for (Nights.Night night : nights) {
                out.writeStartObject();
                out.writeStringField("date", date(values.dayOf(night)));
                out.writeNumberField("start", night.start());
                out.writeNumberField("end", night.end());
                number(out, "counted", night.counted() / 1000.0);
                number(out, "asleep", night.asleep() / 1000.0);
                for (Nights.State phase : Nights.PHASES) {
                    number(out, phase.code(), night.millis(phase) / 1000.0);
                }
                if (question.listsPhases()) {
                    ZoneId zone = values.zoneOf(night);
                    out.writeStringField("zone", zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId());
                    writeSpans(out, night);
                }
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    private static void writeSpans(JsonGenerator out, Nights.Night night) throws IOException {
        out.writeArrayFieldStart("phases");
        for (Nights.Span span : night.spans()) {
            out.writeStartObject();
            out.writeStringField("phase", span.state().code());
            out.writeNumberField("start", span.start());
            out.writeNumberField("end", span.end());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    /** Writes the average seconds of each sleep phase, if any of the days has phases. */
    private static void writePhases(JsonGenerator out, List<DayValue> days) throws IOException {
        Map<Nights.State, Double> sums = new EnumMap<>(Nights.State.class);
        days.forEach(day -> day.phases().forEach((phase, seconds) -> sums.merge(phase, seconds, Double::sum)));
        if (sums.values().stream().anyMatch(seconds -> seconds > 0)) {
            out.writeObjectFieldStart("phases");
            for (var sum : sums.entrySet()) {
                number(out, sum.getKey().code(), sum.getValue() / days.size());
            }
            out.writeEndObject();
        }
    }

    private static void write(
            JsonGenerator out, ObservationKind kind, NavigableMap<Integer, DayValue> days, VitalQuestions.Interval by)
            throws IOException {
        boolean isTotal = kind.isCounter() || kind == ObservationKind.SLEEP;
        Map<LocalDate, List<DayValue>> points = new TreeMap<>();
        days.forEach((day, value) ->
                points.computeIfAbsent(start(day, by), _ -> new ArrayList<>()).add(value));
        out.writeStartObject();
        out.writeStringField("kind", kind.code());
        out.writeStringField("unit", kind == ObservationKind.SLEEP ? "s" : kind.unit());
        out.writeArrayFieldStart("points");
        for (var point : points.entrySet()) {
            var mean = new Mean();
            point.getValue().forEach(mean::add);
            out.writeStartObject();
            out.writeStringField("date", point.getKey().toString());
            out.writeNumberField("days", point.getValue().size());
            number(out, "value", mean.value().value());
            number(out, "min", mean.value().min());
            number(out, "max", mean.value().max());
            if (isTotal) {
                number(out, "total", mean.sum());
            }
            long inBed = point.getValue().stream().filter(DayValue::isInBed).count();
            if (inBed > 0) {
                out.writeNumberField("inBedDays", inBed);
            }
            writePhases(out, point.getValue());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static LocalDate start(int day, VitalQuestions.Interval by) {
        LocalDate date = LocalDate.ofEpochDay(day);
        return switch (by) {
            case DAY -> date;
            case MONTH -> date.withDayOfMonth(1);
            case YEAR -> date.withDayOfYear(1);
        };
    }

    private static void number(JsonGenerator out, String name, double value) throws IOException {
        out.writeNumberField(name, Math.rint(value * 1000) / 1000);
    }

    private static String date(long day) {
        return LocalDate.ofEpochDay(day).toString();
    }

    private static Map<ObservationKind, Extent> extents(LakeSnapshot snapshot) {
        Map<ObservationKind, Extent> extents = new EnumMap<>(ObservationKind.class);
        for (Row row : snapshot.rows("vital_extents", (Object) MEASURED)) {
            extents.put(kind(row), new Extent(row.getLong(1), row.getLong(2)));
        }
        return extents;
    }

    /** What sources report for whole calendar days, by kind and day. */
    private static Map<ObservationKind, NavigableMap<Integer, Double>> reported(LakeSnapshot snapshot, Period dates) {
        Map<ObservationKind, NavigableMap<Integer, Double>> reported = new EnumMap<>(ObservationKind.class);
        for (Row row : snapshot.rows("vital_totals", ItemScan.time(dates.from()), ItemScan.time(dates.to()))) {
            reported.computeIfAbsent(kind(row), _ -> new TreeMap<>()).put(row.getInteger(1), row.getDouble(2));
        }
        return reported;
    }

    private static ObservationKind kind(Row row) {
        return ObservationKind.of(row.getString(0)).orElseThrow();
    }
}
