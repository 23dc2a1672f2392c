package datapunk.lake.mcp.tool;

import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what happened on a day. Without places, nothing in the result says where the user was, not even a time zone. */
public final class DayTool {
    private static final Paging PAGING = new Paging(60, 200);
    private static final List<ObservationKind> KINDS = Stream.concat(
                    Stream.of(ObservationKind.STAY, ObservationKind.MOVE, ObservationKind.PLACE),
                    ObservationKind.ENTRIES.stream())
            .toList();

    /** The tool. */
    public static final Tool TOOL = new Tool(
            "get_day",
            "Show a day",
            """
            List what happened on a day, in order of time: where the user stayed and how they moved, and their emails, \
            chats, calls, appointments, photos, notes, posts, payments, bookings, workouts, sleep, plays and web history, as far as the key may read them. \
            Texts are excerpts; get_record takes an item's id. If the result has next_offset, there are more. Sleep has the time \
            asleep and its phases, and counts on the day when it ends (counts_on); in_bed_only_seconds means that no \
            sleep was recorded. For longer periods, use get_measurements, list_workouts and get_listening.""",
            KINDS.stream().map(KindGroup::of).collect(Collectors.toUnmodifiableSet()),
            new InputSchema()
                    .text("date", "The day, as YYYY-MM-DD.")
                    .integer("days", 1, 31, "The number of days from that date. Default: 1.")
                    .choices("kinds", KINDS.stream().map(ObservationKind::code).toList(), "Only these kinds of items.")
                    .text(
                            "zone",
                            "Time zone of the day and its times, such as Europe/Berlin. Default: local time where the"
                                    + " user was, if the key may read places; otherwise UTC.")
                    .paging(PAGING)
                    .required("date"),
            (view, arguments) -> new DayTool(view, arguments).result());

    private final LakeView view;
    private final Arguments arguments;
    private final Period dates;
    private final Optional<ZoneId> requestedZone;
    private final ZoneId zone;
    private final Period period;

    private record Item(Instant start, JsonObject json) {}

    private DayTool(LakeView view, Arguments arguments) {
        this.view = view;
        this.arguments = arguments;
        LocalDate first = arguments.date("date");
        LocalDate end = first.plusDays(arguments.integer("days", 1));
        dates = Period.days((int) first.toEpochDay(), (int) end.toEpochDay());
        requestedZone = arguments.zone();
        List<JsonObject> diary = usesLocalTime() ? view.list(LifePart.DIARY, dates) : List.of();
        zone = requestedZone.orElse(
                diary.isEmpty() ? Arguments.UTC : ZoneId.of(diary.getFirst().getString("zone")));
        period = new Period(
                boundary(diary, first, "start").orElse(Arguments.start(first, zone)),
                boundary(diary, end.minusDays(1), "end").orElse(Arguments.start(end, zone)));
    }

    private boolean usesLocalTime() {
        return requestedZone.isEmpty() && view.allows(KindGroup.PLACES);
    }

    /** A day of travel starts and ends in different zones. */
    private static Optional<Long> boundary(List<JsonObject> diary, LocalDate date, String field) {
        return diary.stream()
                .filter(day -> day.getString("date").equals(date.toString()))
                .map(day -> day.getInstant(field).toEpochMilli())
                .findFirst();
    }

    private JsonObject result() {
        List<String> kinds = arguments.texts("kinds");
        for (String kind : kinds) {
            if (!view.allowsSomeOf(kind)) {
                throw view.forbidden(kind);
            }
        }
        Predicate<String> wanted = kind -> view.allowsKind(kind) && (kinds.isEmpty() || kinds.contains(kind));
        var items = new ArrayList<Item>();
        if (wanted.test("stay")) {
            view.list(LifePart.STAYS, period).forEach(stay -> items.add(stay(stay)));
        }
        if (wanted.test("move")) {
            view.list(LifePart.MOVES, period).forEach(move -> items.add(move(move)));
        }
        if (wanted.test("note")) {
            view.list(LifePart.NOTES, dates).stream()
                    .filter(note -> note.getString("subject").equals("day"))
                    .forEach(note -> items.add(note(note)));
        }
        List<JsonObject> entries = Results.objects(
                view.query(new EntryQuestions.Entries(view.owner(), period, zone.getId(), view.listWithheld())),
                "entries");
        view.selectReadable(wanted.test("sleep") ? withNights(entries) : entries).stream()
                .filter(entry -> kinds.isEmpty() || kinds.contains(entry.getString("kind")))
                .forEach(entry -> items.add(entry(entry)));
        items.sort(Comparator.comparing(Item::start));

        var counts = new TreeMap<String, Integer>();
        items.forEach(item -> counts.merge(item.json().getString("kind"), 1, Integer::sum));
        JsonObject result = new JsonObject()
                .put("date", arguments.required("date"))
                .put("zone", zone.getId())
                .put("total_by_kind", new JsonObject(new TreeMap<>(counts)));
        return PAGING.add(result, "items", items.stream().map(Item::json).toList(), arguments);
    }

    /** Gives each sleep entry the figures of its night. A night that began on an earlier day may have no entry. */
    private List<JsonObject> withNights(List<JsonObject> entries) {
        List<JsonObject> all = new ArrayList<>(entries);
        for (JsonObject night :
                SleepFigures.read(view, Period.days(dates.firstDay() - 1, dates.endDay() + 2), requestedZone)) {
            long start = night.getLong("start");
            long end = night.getLong("end");
            if (start >= period.to() || end <= period.from()) {
                continue;
            }
            List<JsonObject> parts = entries.stream()
                    .filter(entry -> entry.getString("kind").equals("sleep")
                            && entry.getLong("start") < end
                            && entry.getLong("end", start) > start)
                    .toList();
            all.removeAll(parts);
            all.add((parts.isEmpty()
                            ? JsonObject.of("kind", "sleep")
                            : parts.getFirst().copy())
                    .put("start", start)
                    .put("end", end)
                    .put("title", night.getDouble("asleep") > 0 ? "Sleep" : "In bed")
                    .put("night", SleepFigures.describe(List.of(night)).put("counts_on", night.getString("date"))));
        }
        return all;
    }

    private Item stay(JsonObject stay) {
        JsonObject place = stay.getJsonObject("place");
        JsonObject json = timed("stay", stay.getInstant("start"), stay.getInstant("end"), zoneOf(stay, "zone"))
                .put("place", Results.clip(place.getString("name")))
                .put("place_id", place.getString("id"))
                .mergeIn(Results.pick(stay, "town", "country", "lat", "lon"));
        return new Item(stay.getInstant("start"), json);
    }

    private Item move(JsonObject move) {
        JsonObject json = timed("move", move.getInstant("start"), move.getInstant("end"), zoneOf(move, "start_zone"))
                .mergeIn(Results.pick(move, "mode", "mode_detail", "distance_m"));
        for (String end : List.of("from", "to")) {
            Results.putText(json, end, move.getJsonObject(end, new JsonObject()).getString("name", ""));
        }
        return new Item(move.getInstant("start"), json);
    }

    /** The user's own note on a day. It has no ID to read more with, so its text is whole. */
    private Item note(JsonObject note) {
        String date = note.getString("date");
        String text = view.abridgeNote(note.getString("text"));
        return new Item(
                LocalDate.parse(date).atStartOfDay(zone).toInstant(),
                JsonObject.of("kind", "note", "date", date, "text", text));
    }

    private Item entry(JsonObject entry) {
        Instant start = Instant.ofEpochMilli(entry.getLong("start"));
        Instant end = Instant.ofEpochMilli(entry.getLong("end", start.toEpochMilli()));
        JsonObject json = entry.getBoolean("wholeDay", false)
                ? allDay(entry.getString("kind"), start, end)
                : timed(entry.getString("kind"), start, end, zoneOf(entry, "zone"));
        json.mergeIn(Results.pick(
                        entry, "id", "title", "text", "person", "medium", "profile", "preview", "cancelled", "session"))
                .mergeIn(WorkoutsTool.figures(entry))
                .mergeIn(entry.getJsonObject("payment", new JsonObject()))
                .mergeIn(entry.getJsonObject("order", new JsonObject()))
                .mergeIn(entry.getJsonObject("night", new JsonObject()));
        if (view.allows(KindGroup.PLACES) && entry.getValue("at") instanceof JsonArray position) {
            json.put("lat", position.getValue(1)).put("lon", position.getValue(0));
        }
        return new Item(start, json);
    }

    private ZoneId zoneOf(JsonObject item, String field) {
        return usesLocalTime() && item.getValue(field) instanceof String name ? ZoneId.of(name) : zone;
    }

    private JsonObject allDay(String kind, Instant start, Instant end) {
        LocalDate first = LocalDate.ofInstant(start, zone);
        LocalDate last = LocalDate.ofInstant(end.minusMillis(1), zone);
        JsonObject json = JsonObject.of("kind", kind, "date", first.toString());
        return last.isAfter(first) ? json.put("last_date", last.toString()) : json;
    }

    private static JsonObject timed(String kind, Instant start, Instant end, ZoneId zone) {
        JsonObject json = JsonObject.of("kind", kind, "start", Results.time(start, zone));
        return end.isAfter(start) ? json.put("end", Results.time(end, zone)) : json;
    }
}
