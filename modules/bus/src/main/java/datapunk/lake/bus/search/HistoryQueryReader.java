package datapunk.lake.bus.search;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Direction;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a question from the parameters of a route or the arguments of a tool. It checks values, not combinations. */
public final class HistoryQueryReader {
    /** The names that it reads, which are the JSON fields of a {@link HistoryQuery}. */
    public static final List<String> NAMES = List.of(
            "operation",
            "subject",
            "measure",
            "by",
            "from",
            "to",
            "time",
            "place",
            "place_id",
            "person",
            "person_id",
            "channel",
            "service",
            "direction",
            "mode",
            "sport",
            "artist",
            "track",
            "weekdays",
            "kind",
            "title",
            "shows",
            "currency",
            "hours",
            "min",
            "max",
            "bounded",
            "without",
            "related",
            "relation",
            "related_days",
            "related_unique",
            "related_start",
            "sides");

    /** The fields of a {@link HistoryRelation}. */
    static final List<String> RELATION_NAMES =
            NAMES.stream().filter(name -> name.startsWith("relat")).toList();

    private static final int LONGEST_VALUE = 300;
    private static final String CLOCK = "([01]\\d|2[0-3]):[0-5]\\d";

    private final Function<String, Optional<String>> values;

    /** Takes the text of each name from a function. Weekdays are separated by commas, and sides and the related query are JSON. */
    public HistoryQueryReader(Function<String, Optional<String>> values) {
        this.values = values;
    }

    /** Lists the accepted values of an enum. */
    public static List<String> listCodes(Class<? extends Enum<?>> type) {
        return Stream.of(type.getEnumConstants()).map(RecordJson::toCode).toList();
    }

    /** Lists the accepted values of {@code relation}. */
    public static List<String> listRelations() {
        return listCodes(HistoryRelation.Kind.class).stream()
                .map(code -> code.replace('_', '-'))
                .toList();
    }

    /** Reads the question; fault {@code parameter-malformed}. */
    public HistoryQuery read() {
        Optional<LocalDate> from = readDate("from");
        Optional<LocalDate> to = readDate("to");
        if (from.isPresent() && to.isPresent() && to.get().isBefore(from.get())) {
            throw refuse("to", "must not be before from.");
        }
        Optional<String> time = values.apply("time");
        if (time.isPresent() && !time.get().matches(CLOCK)) {
            throw refuse("time", "must be a time from 00:00 to 23:59.");
        }
        var query = new HistoryQuery(
                parseCode("operation", Operation.class, readText("operation")),
                parseCode("subject", Subject.class, readText("subject")),
                readCode("measure", Measure.class),
                readCode("by", Grouping.class),
                from,
                to,
                time,
                readConditions(),
                readLimits(),
                readRelation(),
                List.of());
        Optional<String> sides = values.apply("sides");
        if (sides.isPresent() != (query.operation() == Operation.COMPARE)) {
            throw refuse("sides", "is required for the operation compare, and applies to no other.");
        }
        return sides.map(json -> ComparedSides.addSides(query, readSides(json))).orElse(query);
    }

    /** Returns the parameter that stands for the value of a JSON field. A list of codes is joined by commas. */
    public static String toParameter(Object value) {
        if (value instanceof JsonObject || value instanceof Map) {
            return Json.encode(value);
        }
        List<?> list = switch (value) {
            case JsonArray array -> array.getList();
            case List<?> elements -> elements;
            default -> List.of(value);
        };
        if (list.stream().anyMatch(element -> element instanceof Map || element instanceof JsonObject)) {
            return new JsonArray(list).encode();
        }
        return list.stream()
                .map(element -> element instanceof Double number
                        ? BigDecimal.valueOf(number).toPlainString()
                        : String.valueOf(element))
                .collect(Collectors.joining(","));
    }

    private List<HistoryQuery> readSides(String json) {
        String form = "must be a JSON list of 2 to " + ComparedSides.MAX_SIDES
                + " objects with the parameters that differ, such as [{\"mode\":\"cycle\"},{\"mode\":\"car\"}].";
        List<Object> sides;
        try {
            sides = new JsonArray(json).stream().toList();
        } catch (DecodeException _) {
            throw refuse("sides", form);
        }
        if (sides.size() < 2
                || sides.size() > ComparedSides.MAX_SIDES
                || !sides.stream().allMatch(JsonObject.class::isInstance)) {
            throw refuse("sides", form);
        }
        return sides.stream().map(side -> readSide((JsonObject) side)).toList();
    }

    private HistoryQuery readSide(JsonObject side) {
        if (!NAMES.containsAll(side.fieldNames()) || side.containsKey("sides")) {
            throw refuse("sides", "may only hold the other parameters of a question.");
        }
        return new HistoryQueryReader(name -> Optional.ofNullable(side.getValue(name))
                        .map(HistoryQueryReader::toParameter)
                        .or(() -> switch (name) {
                            case "operation" -> Optional.of(RecordJson.toCode(Operation.TOTAL));
                            case "sides" -> Optional.empty();
                            default -> values.apply(name);
                        }))
                .read();
    }

    private Optional<HistoryRelation> readRelation() {
        Optional<String> related = values.apply("related");
        if (related.isEmpty()) {
            for (String name : RELATION_NAMES) {
                if (values.apply(name).isPresent()) {
                    throw refuse(name, "needs the parameter related.");
                }
            }
            return Optional.empty();
        }
        String kind = readText("relation");
        if (!listRelations().contains(kind)) {
            throw refuse("relation", "must be one of: " + String.join(", ", listRelations()) + ".");
        }
        Optional<String> days = values.apply("related_days");
        if (days.isPresent() && !days.get().matches("0|last|[1-9]\\d{0,2}(-[1-9]\\d{0,2})?")) {
            throw refuse("related_days", "must be a day such as 1, a range such as 1-7, 0 or last.");
        }
        return Optional.of(new HistoryRelation(
                readRelated(related.get()),
                parseCode("relation", HistoryRelation.Kind.class, kind.replace('-', '_')),
                days,
                readFlag("related_unique"),
                readInstant("related_start")));
    }

    private static HistoryQuery readRelated(String json) {
        String form = "must be a JSON object with the parameters of a question that has neither related nor sides,"
                + " such as {\"subject\":\"workouts\",\"sport\":\"run\"}.";
        JsonObject fields;
        try {
            if (!(Json.decodeValue(json) instanceof JsonObject object)) {
                throw refuse("related", form);
            }
            fields = object;
        } catch (DecodeException _) {
            throw refuse("related", form);
        }
        if (!fields.containsKey("subject")
                || fields.fieldNames().stream()
                        .anyMatch(name ->
                                !NAMES.contains(name) || RELATION_NAMES.contains(name) || name.equals("sides"))) {
            throw refuse("related", form);
        }
        JsonObject complete =
                JsonObject.of("operation", RecordJson.toCode(Operation.LIST)).mergeIn(fields);
        return new HistoryQueryReader(
                        name -> Optional.ofNullable(complete.getValue(name)).map(HistoryQueryReader::toParameter))
                .read();
    }

    private HistoryLimits readLimits() {
        Optional<String> hours = values.apply("hours");
        if (hours.isPresent() && !hours.get().matches("(" + CLOCK + ")-(?!\\1)(" + CLOCK + "|24:00)")) {
            throw refuse("hours", "must be two different times, such as 15:00-18:00 or 22:00-05:00.");
        }
        Optional<Number> min = readNumber("min");
        Optional<Number> max = readNumber("max");
        if (min.isPresent()
                && max.isPresent()
                && max.get().doubleValue() < min.get().doubleValue()) {
            throw refuse("max", "must not be less than min.");
        }
        return new HistoryLimits(hours, min, max, readCode("bounded", Measure.class), readFlag("without"));
    }

    private boolean readFlag(String name) {
        String text = values.apply(name).orElse("false");
        if (!text.matches("true|false")) {
            throw refuse(name, "must be true or false.");
        }
        return Boolean.parseBoolean(text);
    }

    private Optional<Instant> readInstant(String name) {
        try {
            return values.apply(name).map(text -> Instant.parse(text.matches("\\d{4}-.*") ? text : ""));
        } catch (DateTimeException _) {
            throw refuse(name, "must be a time such as 2022-06-10T14:30:00Z.");
        }
    }

    private Optional<Number> readNumber(String name) {
        Optional<String> text = values.apply(name);
        if (text.isPresent() && !text.get().matches("-?\\d{1,12}(\\.\\d{1,20})?")) {
            throw refuse(name, "must be a number, such as 10000 or 72.5.");
        }
        return text.map(Double::valueOf);
    }

    private HistoryConditions readConditions() {
        Set<DayOfWeek> weekdays = values.apply("weekdays").stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(day -> parseCode("weekdays", DayOfWeek.class, day.strip()))
                .collect(Collectors.toSet());
        String currency = readText("currency");
        if (!currency.matches("|[A-Z]{3,5}")) {
            throw refuse("currency", "must be a code in capitals, such as EUR.");
        }
        return new HistoryConditions(
                readText("place"),
                readText("place_id"),
                readText("person"),
                readText("person_id"),
                readCode("channel", Channel.class),
                readCode("service", Service.class),
                readCode("direction", Direction.class),
                readCode("mode", Mode.class),
                readCode("sport", Sport.class),
                readText("artist"),
                readText("track"),
                weekdays,
                readText("kind"),
                readText("title"),
                readText("shows"),
                currency);
    }

    private String readText(String name) {
        String text = values.apply(name).orElse("");
        if (text.length() > LONGEST_VALUE) {
            throw refuse(name, "must have at most " + LONGEST_VALUE + " characters.");
        }
        return text;
    }

    private Optional<LocalDate> readDate(String name) {
        try {
            return values.apply(name).map(text -> LocalDate.parse(text.matches("\\d{4}-.*") ? text : ""));
        } catch (DateTimeException _) {
            throw refuse(name, "must be a valid date in the form YYYY-MM-DD.");
        }
    }

    private <E extends Enum<E>> Optional<E> readCode(String name, Class<E> type) {
        return values.apply(name).map(code -> parseCode(name, type, code));
    }

    private static <E extends Enum<E>> E parseCode(String name, Class<E> type, String code) {
        List<String> codes = listCodes(type);
        if (!codes.contains(code)) {
            throw refuse(name, "must be one of: " + String.join(", ", codes) + ".");
        }
        return type.getEnumConstants()[codes.indexOf(code)];
    }

    private static RuntimeException refuse(String name, String sentence) {
        return Fault.user("parameter-malformed", "Parameter " + name + " " + sentence)
                .exception();
    }
}
