package datapunk.lake.app.output;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Days and years of a life as lines of text, from the JSON of the API. */
public final class LifeText {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEEE, d MMMM yyyy", Locale.ENGLISH);
    private static final DateTimeFormatter SHORT_DAY = DateTimeFormatter.ofPattern("d MMM", Locale.ENGLISH);
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

    private LifeText() {}

    /** A day. @param diary the answer of {@code /api/diary} */
    public static List<String> day(LocalDate date, JsonObject diary) {
        JsonArray days = diary.getJsonArray("diary");
        if (days.isEmpty()) {
            return List.of("Nothing is known of " + DAY.format(date) + ".");
        }
        JsonObject day = days.getJsonObject(0);
        Instant start = Instant.parse(day.getString("start"));
        Instant end = Instant.parse(day.getString("end"));
        List<JsonObject> events = Stream.concat(objects(day, "stays"), objects(day, "moves"))
                .sorted(Comparator.comparing(e -> Instant.parse(e.getString("start"))))
                .toList();
        List<String> lines = new ArrayList<>();
        ZoneId zone = ZoneId.of(day.getString("zone"));
        lines.add(DAY.format(date) + ", " + zone.getId());
        lines.add("");
        for (JsonObject event : events) {
            ZoneId there = ZoneId.of(event.getString("zone", zone.getId()));
            if (!there.equals(zone)) {
                lines.add("");
                lines.add("  " + there.getId());
                zone = there;
            }
            Instant from = later(Instant.parse(event.getString("start")), start);
            Instant to = earlier(Instant.parse(event.getString("end")), end);
            lines.add("  " + clock(from, start, zone) + " – " + clock(to, end, zone) + "  " + what(event));
        }
        long metres =
                objects(day, "moves").mapToLong(m -> m.getLong("distance_m")).sum();
        lines.add("");
        lines.add("  " + kilometres(metres) + " on the way");
        return lines;
    }

    private static String clock(Instant time, Instant midnight, ZoneId zone) {
        return time.equals(midnight) ? "     " : CLOCK.format(time.atZone(zone));
    }

    private static String what(JsonObject event) {
        return event.containsKey("place")
                ? event.getJsonObject("place").getString("name")
                : "  " + event.getString("mode") + ", " + kilometres(event.getLong("distance_m"));
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    private static Instant earlier(Instant a, Instant b) {
        return a.isBefore(b) ? a : b;
    }

    /** Years. @param withTrips whether the trips are listed too */
    public static List<String> years(JsonObject years, JsonObject trips, boolean withTrips) {
        List<String> lines = new ArrayList<>();
        objects(years, "years").forEach(year -> {
            lines.add(year.getInteger("year") + "  " + TextFormat.number(year.getLong("days"), "day") + " known, "
                    + TextFormat.number(year.getLong("nights_away"), "night") + " away on "
                    + TextFormat.number(year.getLong("trips"), "trip"));
            if (!year.getJsonArray("countries").isEmpty()) {
                lines.add("      "
                        + year.getJsonArray("countries").stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", ")));
            }
            if (!year.getJsonObject("distance_m").isEmpty()) {
                lines.add("      " + distances(year.getJsonObject("distance_m")));
            }
        });
        if (lines.isEmpty()) {
            return List.of("Nothing is known of that time.");
        }
        if (withTrips && !trips.getJsonArray("trips").isEmpty()) {
            lines.add("");
            objects(trips, "trips").map(LifeText::trip).forEach(lines::add);
        }
        return lines;
    }

    private static String distances(JsonObject byMode) {
        long all = byMode.stream()
                .mapToLong(e -> ((Number) e.getValue()).longValue())
                .sum();
        return kilometres(all) + ": "
                + byMode.stream()
                        .sorted(Comparator.comparingLong(
                                (Map.Entry<String, Object> e) -> -((Number) e.getValue()).longValue()))
                        .map(e -> e.getKey() + " " + kilometres(((Number) e.getValue()).longValue()))
                        .collect(Collectors.joining(", "));
    }

    private static String trip(JsonObject trip) {
        String towns = objects(trip, "towns").map(t -> t.getString("town")).collect(Collectors.joining(", "));
        return "  " + date(trip.getString("first_day")) + " – " + date(trip.getString("last_day")) + "  " + towns + " ("
                + TextFormat.number(trip.getLong("nights"), "night") + ")";
    }

    private static String date(String date) {
        return SHORT_DAY.format(LocalDate.parse(date));
    }

    private static Stream<JsonObject> objects(JsonObject of, String name) {
        return of.getJsonArray(name).stream().map(JsonObject.class::cast);
    }

    private static String kilometres(long metres) {
        return metres < 1000
                ? metres + " m"
                : String.format(Locale.ROOT, "%,.1f km", metres / 1000.0).replace(".0 km", " km");
    }
}
