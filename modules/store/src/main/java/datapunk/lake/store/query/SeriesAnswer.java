package datapunk.lake.store.query;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.Question.Series.Step;
import datapunk.lake.model.Fix;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.SeriesScan;
import datapunk.lake.store.query.scan.SeriesScan.SourceDay;
import datapunk.lake.store.query.scan.StoredPart;
import datapunk.lake.store.rollup.CountedOnce;
import datapunk.lake.store.rollup.Rollup;
import datapunk.lake.store.rollup.RollupConsumer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Answers {@link Question.Series}. Days and hours are those of the time zone: they are summed up from quarters of an hour,
 * of which every zone has whole ones.
 */
final class SeriesAnswer {
    private static final long MINUTE = 60_000;
    /** Days of which every measurement, or every minute, is told in one answer. */
    private static final int MAX_DETAILED_DAYS = 31;

    /** The usual size of a measurement in the response, by which a hopeless request is refused before it is read. */
    private static final int BYTES_PER_VALUE = 25;

    private static final Fault TOO_MANY = Fault.user(
            "period-too-long",
            "Too many measurements for one response. Request a shorter period, or aggregate by quarter, hour or day.");

    private static final int FIRST_DAY = -800_000;
    private static final int LAST_DAY = 3_000_000;

    private final Question.Series question;
    private final ZoneId zone;

    private SeriesAnswer(Question.Series question) {
        this.question = question;
        this.zone = ZoneId.of(question.zone());
    }

    static Answer of(LakeSnapshot snapshot, Question.Series question) {
        return new SeriesAnswer(question).answer(snapshot);
    }

    private Answer answer(LakeSnapshot snapshot) {
        Period period = question.period();
        int from = Math.max(period.firstDay(), FIRST_DAY);
        int to = Math.min(period.endDay(), LAST_DAY);
        Step step = question.step();
        if ((step == Step.NONE || step == Step.MINUTE) && to - from > MAX_DETAILED_DAYS) {
            throw Fault.user(
                            "period-too-long",
                            "Request at most 31 days at a time, or aggregate by quarter, hour or day.")
                    .exception();
        }
        List<SourceDay<StoredPart>> parts =
                step == Step.NONE ? SeriesScan.parts(snapshot, question.kind(), from, to, period) : List.of();
        snapshot.memory().refuseWith(TOO_MANY);
        long values = parts.stream().mapToLong(part -> part.content().size()).sum();
        if (values * BYTES_PER_VALUE > snapshot.memory().remaining()) {
            throw TOO_MANY.exception();
        }
        return write(snapshot, from, to, parts);
    }

    private Answer write(LakeSnapshot snapshot, int from, int to, List<SourceDay<StoredPart>> parts) {
        Step step = question.step();
        return JsonAnswer.of(snapshot, out -> {
            out.writeStringField("kind", question.kind().code());
            out.writeStringField("unit", question.kind().unit());
            if (step == Step.NONE) {
                columns(out, "time", "value", "seconds");
                values(out, snapshot, parts);
            } else {
                columns(out, "time", "n", "sum", "min", "max");
                int minutes = step == Step.MINUTE ? 1 : RollupConsumer.QUARTER;
                List<SourceDay<Rollup>> days = SeriesScan.rollups(snapshot, question.kind(), from, to, minutes);
                sums(out, days);
                if (question.kind().isCounter()) {
                    out.writeArrayFieldStart("all");
                    Set<String> ofOthers =
                            snapshot.ofOthers(days.stream().map(SourceDay::feed).toList());
                    var own = days.stream()
                            .filter(day -> !ofOthers.contains(day.feed()))
                            .toList();
                    rows(out, once(LiveOverlap.resolve(snapshot, question.kind(), own)));
                    out.writeEndArray();
                }
            }
        });
    }

    private static void columns(JsonGenerator out, String... names) throws IOException {
        out.writeFieldName("columns");
        out.writeArray(names, 0, names.length);
        out.writeArrayFieldStart("sources");
    }

    /** Begins the next source, and ends the one before. */
    private static String source(JsonGenerator out, String before, String feed) throws IOException {
        if (!before.equals(feed)) {
            if (!before.isEmpty()) {
                endSource(out);
            }
            out.writeStartObject();
            out.writeStringField("source", feed);
            out.writeArrayFieldStart("rows");
        }
        return feed;
    }

    private static void endSource(JsonGenerator out) throws IOException {
        out.writeEndArray();
        out.writeEndObject();
    }

    private void values(JsonGenerator out, LakeSnapshot snapshot, List<SourceDay<StoredPart>> parts)
            throws IOException {
        Map<String, List<SourceDay<StoredPart>>> sources =
                parts.stream().collect(Collectors.groupingBy(SourceDay::feed, LinkedHashMap::new, Collectors.toList()));
        for (var source : sources.entrySet()) {
            source(out, "", source.getKey());
            SeriesScan.visit(snapshot, source.getValue(), piece -> values(out, piece.content()));
            endSource(out);
        }
        out.writeEndArray();
    }

    private void values(JsonGenerator out, MeasurementTable table) {
        DaySlice<MeasurementTable> slice = DaySlice.whole(table);
        try {
            for (int row = 0; row < table.size(); row++) {
                if (!slice.repeatsKey(row) && question.period().contains(table.time(row))) {
                    out.writeStartArray();
                    out.writeNumber(table.time(row));
                    number(out, table.value(row));
                    number(out, table.interval(row) == MeasurementTable.NONE ? 0 : table.interval(row) / 1000.0);
                    out.writeEndArray();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void sums(JsonGenerator out, List<SourceDay<Rollup>> days) throws IOException {
        Map<String, List<SourceDay<Rollup>>> sources = new LinkedHashMap<>();
        days.forEach(day ->
                sources.computeIfAbsent(day.feed(), _ -> new ArrayList<>()).add(day));
        String before = "";
        for (var source : sources.entrySet()) {
            before = source(out, before, source.getKey());
            rows(out, source.getValue());
        }
        if (!before.isEmpty()) {
            endSource(out);
        }
        out.writeEndArray();
    }

    /** The days of all sources together, in order, with what several of them counted once. */
    private static List<SourceDay<Rollup>> once(List<SourceDay<Rollup>> days) {
        Map<Integer, List<Rollup>> sources = new TreeMap<>();
        days.forEach(day ->
                sources.computeIfAbsent(day.day(), _ -> new ArrayList<>()).add(day.content()));
        return sources.entrySet().stream()
                .map(day -> new SourceDay<>("", day.getKey(), CountedOnce.merge(day.getValue())))
                .toList();
    }

    private void rows(JsonGenerator out, List<SourceDay<Rollup>> days) throws IOException {
        var sum = new Sum(out);
        for (SourceDay<Rollup> day : days) {
            Rollup rollup = day.content();
            for (int i = 0; i < rollup.size(); i++) {
                long time = day.day() * Fix.DAY + rollup.at()[i] * rollup.minutes() * MINUTE;
                if (question.period().contains(time)) {
                    if (time >= sum.end) {
                        sum.end();
                        sum.begin(time, start(time), question.step());
                    }
                    sum.add(rollup, i);
                }
            }
        }
        sum.end();
    }

    /** First instant of the step in which an instant lies. */
    private ZonedDateTime start(long time) {
        ZonedDateTime local = Instant.ofEpochMilli(time).atZone(zone);
        return switch (question.step()) {
            case DAY -> local.toLocalDate().atStartOfDay(zone);
            case HOUR -> local.truncatedTo(ChronoUnit.HOURS);
            case QUARTER, MINUTE, NONE -> local;
        };
    }

    private static void number(JsonGenerator out, double value) throws IOException {
        if (value == Math.rint(value) && Math.abs(value) < 1L << 53) {
            out.writeNumber((long) value);
        } else {
            out.writeNumber(value);
        }
    }

    /** Sums up one step of the answer. */
    private static final class Sum {
        private final JsonGenerator out;
        private long start;
        private long end = Long.MIN_VALUE;
        private long n;
        private double sum;
        private double min;
        private double max;

        Sum(JsonGenerator out) {
            this.out = out;
        }

        void begin(long time, ZonedDateTime first, Step step) {
            start = first.toInstant().toEpochMilli();
            end = switch (step) {
                case DAY -> first.plusDays(1).toInstant().toEpochMilli();
                case HOUR -> first.plusHours(1).toInstant().toEpochMilli();
                case QUARTER, MINUTE, NONE -> time + 1;
            };
            n = 0;
            sum = 0;
            min = Double.POSITIVE_INFINITY;
            max = Double.NEGATIVE_INFINITY;
        }

        void add(Rollup rollup, int i) {
            n += rollup.n()[i];
            sum += rollup.sum()[i];
            min = Math.min(min, rollup.min()[i]);
            max = Math.max(max, rollup.max()[i]);
        }

        /** Writes the step, if there is one. */
        void end() throws IOException {
            if (n > 0) {
                out.writeStartArray();
                out.writeNumber(start);
                out.writeNumber(n);
                number(out, sum);
                number(out, min);
                number(out, max);
                out.writeEndArray();
            }
            n = 0;
            end = Long.MIN_VALUE;
        }
    }
}
