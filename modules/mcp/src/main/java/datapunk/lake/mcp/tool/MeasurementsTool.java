package datapunk.lake.mcp.tool;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.Question.Series.Step;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Aggregates one kind of measurement by hour, day, week, month or year. */
public final class MeasurementsTool {
    private static final Paging PAGING = new Paging(100, 400);
    private static final int MAX_DAYS_BY_HOUR = 31;

    /** The tool. */
    public static final Tool TOOL = new Tool(
            "get_measurements",
            "Show measurements",
            """
            Aggregate one kind of measurement over a period, oldest first. Steps, distance, floors and energy are \
            totals in which devices that overlap count once. Sleep is a total in seconds with its phases. A night \
            counts on the day when it ends, by default in the user's local time; its time in bed counts only if no \
            sleep was recorded (in_bed_only_seconds). Other kinds have a count, average, minimum and maximum for \
            each source. Periods without data are left out. get_statistics shows which kinds have data; workouts are \
            in list_workouts. If the result has next_offset, there are more.""",
            Set.of(KindGroup.HEALTH, KindGroup.DEVICES),
            new InputSchema()
                    .choice(
                            "kind",
                            Stream.of(ObservationKind.values())
                                    .filter(VitalQuestions::isSeries)
                                    .map(ObservationKind::code)
                                    .toList(),
                            "What was measured.")
                    .period()
                    .choice(
                            "by",
                            List.of("hour", "day", "week", "month", "year"),
                            "Default: day. Weeks start on Monday. By hour, at most 31 days.")
                    .zone()
                    .paging(PAGING)
                    .required("kind", "from", "to"),
            MeasurementsTool::measurements);

    private MeasurementsTool() {}

    /** The measurements of one period, merged from this many rows of the store. */
    private record Aggregate(int rows, long count, double sum, double min, double max) {
        static Aggregate of(JsonArray row) {
            return new Aggregate(1, row.getLong(1), row.getDouble(2), row.getDouble(3), row.getDouble(4));
        }

        Aggregate plus(Aggregate other) {
            return new Aggregate(
                    rows + other.rows,
                    count + other.count,
                    sum + other.sum,
                    Math.min(min, other.min),
                    Math.max(max, other.max));
        }
    }

    private static JsonObject measurements(LakeView view, Arguments arguments) {
        ObservationKind kind = ObservationKind.of(arguments.required("kind")).orElseThrow();
        if (!view.allowsKind(kind.code())) {
            throw view.forbidden(kind.code());
        }
        String by = arguments.text("by").orElse("day");
        if (kind == ObservationKind.SLEEP) {
            return sleep(view, arguments, by);
        }
        long days = ChronoUnit.DAYS.between(arguments.date("from"), arguments.date("to")) + 1;
        if (by.equals("hour") && days > MAX_DAYS_BY_HOUR) {
            throw Arguments.invalid("By hour, request at most 31 days. For longer periods, aggregate by day.");
        }
        ZoneId zone = arguments.zone().orElse(Arguments.UTC);
        Period period = arguments.period(zone);
        Step step = by.equals("hour") ? Step.HOUR : Step.DAY;
        var question = new Question.Series(view.owner(), kind, period, step, zone.getId());
        var rows = new ArrayList<JsonObject>();
        if (kind.isCounter()) {
            (step == Step.HOUR
                            ? aggregate(view.query(question).getJsonArray("all"), by, zone)
                            : totals(view, kind, arguments, by))
                    .forEach((label, all) -> {
                        JsonObject row = JsonObject.of(by, label, "total", rounded(all.sum()));
                        rows.add(by.equals("hour") || by.equals("day") ? row : row.put("days_with_data", all.rows()));
                    });
        } else {
            for (JsonObject source : Results.objects(view.query(question), "sources")) {
                aggregate(source.getJsonArray("rows"), by, zone)
                        .forEach((label, all) -> rows.add(JsonObject.of(by, label, "source", source.getString("source"))
                                .put("count", all.count())
                                .put("average", rounded(all.sum() / all.count()))
                                .put("min", rounded(all.min()))
                                .put("max", rounded(all.max()))));
            }
            rows.sort(Comparator.comparing(row -> row.getString(by)));
        }
        JsonObject result = JsonObject.of("kind", kind.code(), "unit", kind.unit(), "zone", zone.getId());
        return PAGING.add(result, "rows", rows, arguments);
    }

    /** The totals of the Health page, which include those that a source reports for whole days. */
    private static Map<String, Aggregate> totals(LakeView view, ObservationKind kind, Arguments arguments, String by) {
        String zone = arguments.zone().orElse(Arguments.UTC).getId();
        var question = new VitalQuestions.Values(
                view.owner(),
                Optional.of(kind),
                arguments.period(Arguments.UTC),
                VitalQuestions.Interval.DAY,
                zone,
                false);
        var periods = new LinkedHashMap<String, Aggregate>();
        for (JsonObject series : Results.objects(view.query(question), "series")) {
            for (JsonObject day : Results.objects(series, "points")) {
                double total = day.getDouble("total");
                periods.merge(
                        label(LocalDate.parse(day.getString("date")), by),
                        new Aggregate(1, 1, total, total, total),
                        Aggregate::plus);
            }
        }
        return periods;
    }

    private static JsonObject sleep(LakeView view, Arguments arguments, String by) {
        if (by.equals("hour")) {
            throw Arguments.invalid("Sleep cannot be aggregated by hour. Use day, week, month or year.");
        }
        var periods = new TreeMap<String, List<JsonObject>>();
        for (JsonObject night : SleepFigures.read(view, arguments.period(Arguments.UTC), arguments.zone())) {
            periods.computeIfAbsent(label(LocalDate.parse(night.getString("date")), by), _ -> new ArrayList<>())
                    .add(night);
        }
        var rows = new ArrayList<JsonObject>();
        periods.forEach((label, nights) -> {
            double total = SleepFigures.sum(nights, "counted");
            long days = nights.stream()
                    .map(night -> night.getString("date"))
                    .distinct()
                    .count();
            JsonObject row = JsonObject.of(by, label, "total", rounded(total));
            if (!by.equals("day")) {
                row.put("days_with_data", days).put("average", rounded(total / days));
            }
            rows.add(row.mergeIn(SleepFigures.describe(nights)));
        });
        String zone = arguments.zone().map(ZoneId::getId).orElse(view.allows(KindGroup.PLACES) ? "local" : "UTC");
        return PAGING.add(JsonObject.of("kind", "sleep", "unit", "s", "zone", zone), "rows", rows, arguments);
    }

    private static Map<String, Aggregate> aggregate(JsonArray rows, String by, ZoneId zone) {
        var periods = new LinkedHashMap<String, Aggregate>();
        for (Object element : rows) {
            var row = (JsonArray) element;
            periods.merge(label(Instant.ofEpochMilli(row.getLong(0)), by, zone), Aggregate.of(row), Aggregate::plus);
        }
        return periods;
    }

    private static String label(Instant start, String by, ZoneId zone) {
        return by.equals("hour") ? Results.time(start, zone) : label(LocalDate.ofInstant(start, zone), by);
    }

    private static String label(LocalDate date, String by) {
        return switch (by) {
            case "week" -> date.with(DayOfWeek.MONDAY).toString();
            case "month" -> YearMonth.from(date).toString();
            case "year" -> Year.from(date).toString();
            default -> date.toString();
        };
    }

    /** To three decimals, and without any for a whole number. */
    private static Number rounded(double value) {
        return value == Math.rint(value) ? (Number) Math.round(value) : (Number) (Math.rint(value * 1000) / 1000);
    }
}
