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
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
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
            "weekdays");

    private static final int LONGEST_VALUE = 300;

    private final Function<String, Optional<String>> values;

    /** Takes the text of each name from a function. Weekdays are separated by commas. */
    public HistoryQueryReader(Function<String, Optional<String>> values) {
        this.values = values;
    }

    /** Lists the accepted values of an enum. */
    public static List<String> listCodes(Class<? extends Enum<?>> type) {
        return Stream.of(type.getEnumConstants()).map(RecordJson::toCode).toList();
    }

    /** Reads the question; fault {@code parameter-malformed}. */
    public HistoryQuery read() {
        Optional<LocalDate> from = readDate("from");
        Optional<LocalDate> to = readDate("to");
        if (from.isPresent() && to.isPresent() && to.get().isBefore(from.get())) {
            throw refuse("to", "must not be before from.");
        }
        Optional<String> time = values.apply("time");
        if (time.isPresent() && !time.get().matches("([01]\\d|2[0-3]):[0-5]\\d")) {
            throw refuse("time", "must be a time from 00:00 to 23:59.");
        }
        return new HistoryQuery(
                parseCode("operation", Operation.class, readText("operation")),
                parseCode("subject", Subject.class, readText("subject")),
                readCode("measure", Measure.class),
                readCode("by", Grouping.class),
                from,
                to,
                time,
                readConditions());
    }

    private HistoryConditions readConditions() {
        Set<DayOfWeek> weekdays = values.apply("weekdays").stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(day -> parseCode("weekdays", DayOfWeek.class, day.strip()))
                .collect(Collectors.toSet());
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
                weekdays);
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
