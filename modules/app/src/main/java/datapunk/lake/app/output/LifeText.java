package datapunk.lake.app.output;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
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

    /** A phone may send this late, so a gap that began more recently is not shown yet. */
    private static final Duration REPORTING_DELAY = Duration.ofMinutes(15);

    private LifeText() {}

    /**
     * A day.
     *
     * @param diary the response of {@code /api/diary}, with that of {@code /api/unassigned} merged in
     * @param now gaps end here, because the rest of the day is still to come
     */
    public static List<String> day(LocalDate date, JsonObject diary, Instant now) {
        JsonArray days = diary.getJsonArray("diary");
        if (days.isEmpty()) {
            long points = objects(diary, "unassigned")
                    .mapToLong(day -> day.getLong("points"))
                    .sum();
            return List.of(
                    points == 0
                            ? "No location data for " + DAY.format(date) + "."
                            : DAY.format(date) + ": " + TextFormat.number(points, "point") + ", but no stay or move.");
        }
        JsonObject day = days.getJsonObject(0);
        Instant start = day.getInstant("start");
        Instant end = day.getInstant("end");
        List<String> lines = new ArrayList<>();
        ZoneId zone = ZoneId.of(day.getString("zone"));
        lines.add(DAY.format(date) + ", " + zone.getId());
        lines.add("");
        for (JsonObject event : events(day, now)) {
            ZoneId there = ZoneId.of(event.getString("zone", event.getString("start_zone", zone.getId())));
            if (!there.equals(zone) && event.getInstant("start").isAfter(start)) {
                lines.add("");
                lines.add("  " + there.getId());
                zone = there;
            }
            Instant from = later(event.getInstant("start"), start);
            Instant to = earlier(event.getInstant("end"), end);
            lines.add("  " + clock(from, start, zone) + " – " + clock(to, end, zone) + "  " + what(event, day));
        }
        lines.add("");
        lines.add("  " + kilometres(day.getLong("distance_m")) + " travelled");
        return lines;
    }

    /** Stays, moves and the gaps that lie in the past, in order. */
    private static List<JsonObject> events(JsonObject day, Instant now) {
        Stream<JsonObject> gaps = objects(day, "gaps")
                .filter(gap -> gap.getInstant("start").plus(REPORTING_DELAY).isBefore(now))
                .map(gap -> gap.copy().put("end", earlier(gap.getInstant("end"), now)));
        return Stream.of(objects(day, "stays"), objects(day, "moves"), gaps)
                .flatMap(events -> events)
                .sorted(Comparator.comparing(event -> event.getInstant("start")))
                .toList();
    }

    private static String clock(Instant time, Instant midnight, ZoneId zone) {
        return time.equals(midnight) ? "     " : CLOCK.format(time.atZone(zone));
    }

    private static String what(JsonObject event, JsonObject day) {
        if (event.containsKey("place")) {
            return event.getJsonObject("place").getString("name");
        }
        return event.containsKey("mode") ? "  " + move(event, day) : "No data";
    }

    private static String move(JsonObject move, JsonObject day) {
        var text = new StringBuilder(move.getString("mode"));
        if (move.containsKey("mode_detail")) {
            text.append(" (")
                    .append(move.getString("mode_detail").replace('_', ' '))
                    .append(')');
        }
        text.append(", ").append(kilometres(move.getLong("distance_m")));
        boolean beganEarlier = move.getInstant("start").isBefore(day.getInstant("start"));
        boolean endsLater = move.getInstant("end").isAfter(day.getInstant("end"));
        if (move.containsKey("from") && !beganEarlier && meetsGap(day, "end", move.getInstant("start"))) {
            text.append(", from ").append(move.getJsonObject("from").getString("name"));
        }
        if (move.containsKey("to") && !endsLater && meetsGap(day, "start", move.getInstant("end"))) {
            text.append(", to ").append(move.getJsonObject("to").getString("name"));
        }
        return text.append(beganEarlier ? ", began before midnight" : "")
                .append(endsLater ? ", continues after midnight" : "")
                .toString();
    }

    /** Whether a gap begins or ends at a time. @param edge {@code start} or {@code end} */
    private static boolean meetsGap(JsonObject day, String edge, Instant time) {
        return objects(day, "gaps").anyMatch(gap -> gap.getInstant(edge).equals(time));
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
            lines.add(year.getInteger("year") + "  " + TextFormat.number(year.getLong("days"), "day") + " with data, "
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
            return List.of("No data for that period.");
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
        String title = trip.containsKey("name") ? trip.getString("name") + (towns.isEmpty() ? "" : ": ") : "";
        return "  " + date(trip.getString("first_day")) + " – " + date(trip.getString("last_day")) + "  " + title
                + towns + " (" + TextFormat.number(trip.getLong("nights"), "night") + ")";
    }

    private static String date(String date) {
        return SHORT_DAY.format(LocalDate.parse(date));
    }

    private static Stream<JsonObject> objects(JsonObject of, String name) {
        return of.getJsonArray(name, JsonArray.of()).stream().map(JsonObject.class::cast);
    }

    private static String kilometres(long metres) {
        return metres < 1000
                ? metres + " m"
                : String.format(Locale.ROOT, "%,.1f km", metres / 1000.0).replace(".0 km", " km");
    }
}
