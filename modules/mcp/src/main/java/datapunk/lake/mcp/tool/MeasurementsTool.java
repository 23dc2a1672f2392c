package datapunk.lake.mcp.tool;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.Question.Series.Step;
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
import java.util.Set;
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
            totals in which devices that overlap count once. Other kinds have a count, average, minimum and maximum \
            for each source. Periods without data are left out. get_statistics shows which kinds have data; sleep and \
            workouts are in get_day. If the result has next_offset, there are more.""",
            Set.of(KindGroup.HEALTH, KindGroup.DEVICES),
            new InputSchema()
                    .choice(
                            "kind",
                            Stream.of(ObservationKind.values())
                                    .filter(ObservationKind::isMeasured)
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
        long days = ChronoUnit.DAYS.between(arguments.date("from"), arguments.date("to")) + 1;
        if (by.equals("hour") && days > MAX_DAYS_BY_HOUR) {
            throw Arguments.invalid("By hour, request at most 31 days. For longer periods, aggregate by day.");
        }
        ZoneId zone = arguments.zone().orElse(Arguments.UTC);
        Period period = arguments.period(zone);
        Step step = by.equals("hour") ? Step.HOUR : Step.DAY;
        JsonObject series = view.query(new Question.Series(view.owner(), kind, period, step, zone.getId()));
        var rows = new ArrayList<JsonObject>();
        if (kind.isCounter()) {
            aggregate(series.getJsonArray("all"), by, zone).forEach((label, all) -> {
                JsonObject row = JsonObject.of(by, label, "total", rounded(all.sum()));
                rows.add(by.equals("hour") || by.equals("day") ? row : row.put("days_with_data", all.rows()));
            });
        } else {
            for (JsonObject source : Results.objects(series, "sources")) {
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

    private static Map<String, Aggregate> aggregate(JsonArray rows, String by, ZoneId zone) {
        var periods = new LinkedHashMap<String, Aggregate>();
        for (Object element : rows) {
            var row = (JsonArray) element;
            periods.merge(label(Instant.ofEpochMilli(row.getLong(0)), by, zone), Aggregate.of(row), Aggregate::plus);
        }
        return periods;
    }

    private static String label(Instant start, String by, ZoneId zone) {
        LocalDate date = LocalDate.ofInstant(start, zone);
        return switch (by) {
            case "hour" -> Results.time(start, zone);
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
