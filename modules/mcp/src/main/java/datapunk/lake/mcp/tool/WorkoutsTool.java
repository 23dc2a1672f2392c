package datapunk.lake.mcp.tool;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.Fix;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Lists the workouts of the Health page. Without places, nothing in the result says where the user was. */
public final class WorkoutsTool {
    private static final Paging PAGING = new Paging(25, 200);
    private static final int STORE_PAGE = 2_000;
    private static final String DURATION = "durationSeconds";
    private static final Map<String, String> SORTED_BY = Map.of(
            "distance", "distanceMeters", "duration", DURATION, "energy", "energyKcal", "ascent", "ascentMeters");

    /** The tool. */
    public static final Tool TOOL = new Tool(
            "list_workouts",
            "List workouts",
            """
            List workouts with their duration, distance, energy, heart rate and ascent, as far as these were recorded. \
            A workout that several devices recorded is listed once. totals_by_sport covers all that match, not only \
            this page. For the longest run, use sport run and sort distance. Times are local if the key may read \
            places. If the result has next_offset, there are more.""",
            Set.of(KindGroup.HEALTH),
            new InputSchema()
                    .period()
                    .choice(
                            "sport",
                            List.of("run", "ride", "walk", "swim", "ski", "row", "other"),
                            "Only this sport. Hikes are walks.")
                    .text(
                            "query",
                            "Only workouts whose title contains this, such as yoga. A title is the source's name for the sport.")
                    .choice(
                            "sort",
                            List.of("newest", "oldest", "distance", "duration", "energy", "ascent"),
                            "Default: newest. By a figure, the highest comes first.")
                    .zone()
                    .paging(PAGING),
            WorkoutsTool::list);

    private WorkoutsTool() {}

    /** The figures of an entry, if it is a workout. */
    static JsonObject figures(JsonObject entry) {
        JsonObject figures = Results.pick(
                entry, "distanceMeters", "movingSeconds", "energyKcal", "averageHeartRate", "ascentMeters");
        return entry.getString("kind").equals("workout") && entry.containsKey("end")
                ? figures.put(DURATION, Math.round((entry.getLong("end") - entry.getLong("start")) / 1000.0))
                : figures;
    }

    private static JsonObject list(LakeView view, Arguments arguments) {
        Period dates = arguments.period(Arguments.UTC);
        String query = arguments.text("query").orElse("").toLowerCase(Locale.ROOT);
        boolean isLocal = arguments.zone().isEmpty() && view.allows(KindGroup.PLACES);
        ZoneId requested = arguments.zone().orElse(Arguments.UTC);
        List<JsonObject> workouts = new ArrayList<>();
        for (JsonObject entry : view.selectReadable(read(view, dates, requested))) {
            ZoneId zone = isLocal ? ZoneId.of(entry.getString("zone", "UTC")) : requested;
            LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(entry.getLong("start")), zone);
            if (dates.contains(date.toEpochDay() * Fix.DAY)
                    && arguments.text("sport").stream().allMatch(entry.getString("sport")::equals)
                    && entry.getString("title", "").toLowerCase(Locale.ROOT).contains(query)) {
                workouts.add(describe(entry, zone));
            }
        }
        String sort = arguments.text("sort").orElse("newest");
        String figure = SORTED_BY.get(sort);
        if (figure != null) {
            workouts.sort(Comparator.comparingDouble(workout -> -workout.getDouble(figure, -1.0)));
        }
        JsonObject result = JsonObject.of("totals_by_sport", sumBySport(workouts));
        return PAGING.add(result, "workouts", sort.equals("oldest") ? workouts.reversed() : workouts, arguments);
    }

    /** The workouts that can start on these dates in any time zone, newest first. */
    private static List<JsonObject> read(LakeView view, Period dates, ZoneId zone) {
        var period = new Period(
                dates.from() == Long.MIN_VALUE ? dates.from() : dates.from() - Fix.DAY,
                dates.to() == Long.MAX_VALUE ? dates.to() : dates.to() + Fix.DAY);
        List<JsonObject> all = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            JsonObject page =
                    view.query(new VitalQuestions.Workouts(view.owner(), period, STORE_PAGE, after, zone.getId()));
            all.addAll(Results.objects(page, "workouts"));
            after = Optional.ofNullable(page.getString("next"));
        } while (after.isPresent());
        return all;
    }

    private static JsonObject describe(JsonObject entry, ZoneId zone) {
        JsonObject json = Results.pick(entry, "id", "sport", "title", "text");
        for (String time : List.of("start", "end")) {
            if (entry.containsKey(time)) {
                json.put(time, Results.time(Instant.ofEpochMilli(entry.getLong(time)), zone));
            }
        }
        return json.mergeIn(figures(entry));
    }

    private static JsonObject sumBySport(List<JsonObject> workouts) {
        Map<String, List<JsonObject>> sports = new TreeMap<>();
        workouts.forEach(workout -> sports.computeIfAbsent(workout.getString("sport"), _ -> new ArrayList<>())
                .add(workout));
        var totals = new JsonObject();
        sports.forEach((sport, all) -> {
            JsonObject total = JsonObject.of("workouts", all.size());
            for (String figure : List.of(DURATION, "distanceMeters")) {
                total.put(
                        figure,
                        Math.round(all.stream()
                                .mapToDouble(one -> one.getDouble(figure, 0.0))
                                .sum()));
            }
            totals.put(sport, total);
        });
        return totals;
    }
}
