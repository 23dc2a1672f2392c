package datapunk.lake.formats.geojson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.geojson.Meaning.Role;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.DecimalNumbers;
import datapunk.lake.formats.xml.DegreeParser;
import datapunk.lake.model.CleanJson;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositioningMethod;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The properties of one feature, by what they mean. The object is reused for the next feature. */
final class Properties {
    private static final int MOST_NAMES = 10_000;
    private static final int MOST_NESTED = 1 << 16;

    private final ZonelessTimes zoneless;
    private final Sink sink;
    private final Map<String, Meaning> meanings = new HashMap<>();
    private final AttributesBuilder attributes = new AttributesBuilder();
    private final double[] numbers = new double[Role.values().length];
    private final String[] texts = new String[Role.values().length];
    private final Map<ObservationKind, Double> measured = new EnumMap<>(ObservationKind.class);
    private final Map<ObservationKind, Numbers> measuredAlong = new EnumMap<>(ObservationKind.class);
    private @Nullable Numbers times;
    private @Nullable ParsedTimestamp time;
    private @Nullable ParsedTimestamp begin;
    private @Nullable ParsedTimestamp end;
    private String timeName = "";
    private String timeText = "";
    private double timeRank;
    private long lon;
    private long lat;

    Properties(ZonelessTimes zoneless, Sink sink) {
        this.zoneless = zoneless;
        this.sink = sink;
        clear();
    }

    /** Removes everything. */
    void clear() {
        attributes.build();
        Arrays.fill(numbers, Double.NaN);
        Arrays.fill(texts, "");
        measured.clear();
        measuredAlong.clear();
        times = null;
        time = null;
        begin = null;
        end = null;
        lon = DegreeParser.NONE;
        lat = DegreeParser.NONE;
    }

    /** Reads the members of an object that has begun. */
    void read(JsonParser json) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            json.nextToken();
            add(name, json);
        }
    }

    /** Adds one property, whose value has begun. */
    void add(String name, JsonParser json) throws IOException {
        Meaning meaning = meanings.get(name);
        if (meaning == null) {
            meaning = Meaning.of(name);
            if (meanings.size() < MOST_NAMES) {
                meanings.put(name, meaning);
            }
        }
        JsonToken token = json.currentToken();
        if (token == JsonToken.START_OBJECT && meaning.role() == Role.FOR_EACH_POSITION) {
            read(json);
        } else if (token == JsonToken.START_ARRAY && meaning.role() == Role.TIMES) {
            times = times == null ? new Numbers() : times;
            times.read(json, Optional.of(zoneless));
        } else if (token == JsonToken.START_ARRAY && meaning.measured() != null) {
            measuredAlong
                    .computeIfAbsent(meaning.measured(), kind -> new Numbers())
                    .read(json, Optional.empty());
        } else if (token == JsonToken.START_OBJECT || token == JsonToken.START_ARRAY) {
            addNested(name, json);
        } else if (token != JsonToken.VALUE_NULL) {
            String text = json.getText();
            if (!text.isEmpty() && !take(meaning, name, text)) {
                put(name, text, token);
            }
        }
    }

    private void put(String name, String text, JsonToken token) {
        if (token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE) {
            attributes.putJson(name, text);
        } else if (token != JsonToken.VALUE_STRING && DecimalNumbers.isJsonNumber(text)) {
            attributes.putJson(name, text);
        } else {
            attributes.put(name, text);
        }
    }

    /** Adds an object or array, whose first bracket was read. An empty one says nothing. */
    private void addNested(String name, JsonParser json) throws IOException {
        boolean object = json.currentToken() == JsonToken.START_OBJECT;
        if (json.nextToken().isStructEnd()) {
            return;
        }
        var copy = new StringWriter();
        try (JsonGenerator out = GeoJsonParser.JSON.createGenerator(copy)) {
            if (object) {
                out.writeStartObject();
            } else {
                out.writeStartArray();
            }
            for (int depth = 1; depth > 0; ) {
                JsonToken token = json.currentToken();
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
                if (copy.getBuffer().length() <= MOST_NESTED) {
                    out.copyCurrentEvent(json);
                }
                if (depth > 0) {
                    json.nextToken();
                }
            }
        }
        if (copy.getBuffer().length() > MOST_NESTED) {
            sink.count("texts_cut");
        } else {
            attributes.putJson(name, CleanJson.of(copy.toString()));
        }
    }

    /** Takes a value that has a meaning. @return false when it is an attribute as well, like begin and end */
    private boolean take(Meaning meaning, String name, String text) {
        Role role = meaning.role();
        return switch (role) {
            case TIME -> takeTime(meaning.factor(), name, text);
            case BEGIN -> {
                begin = begin == null ? ParsedTimestamp.parse(text).orElse(null) : begin;
                yield false;
            }
            case END -> {
                end = end == null ? ParsedTimestamp.parse(text).orElse(null) : end;
                yield false;
            }
            case SPEED, COURSE, ALTITUDE, ACCURACY, VERTICAL_ACCURACY, BATTERY -> {
                double number = DecimalNumbers.parse(text);
                boolean taken = !Double.isNaN(number) && Double.isNaN(numbers[role.ordinal()]);
                if (taken) {
                    numbers[role.ordinal()] = number * meaning.factor();
                }
                yield taken;
            }
            case DEVICE, NAME, DESCRIPTION -> takeText(role, text);
            case METHOD -> PositioningMethod.ofWord(text) != PositioningMethod.OTHER && takeText(role, text);
            case LONGITUDE -> {
                lon = DegreeParser.parse(text);
                yield lon != DegreeParser.NONE;
            }
            case LATITUDE -> {
                lat = DegreeParser.parse(text);
                yield lat != DegreeParser.NONE;
            }
            case MEASURED -> {
                double number = DecimalNumbers.parse(text);
                yield meaning.measured() != null
                        && !Double.isNaN(number)
                        && measured.putIfAbsent(meaning.measured(), number) == null;
            }
            case TIMES, FOR_EACH_POSITION, OTHER -> false;
        };
    }

    private boolean takeText(Role role, String text) {
        boolean taken = texts[role.ordinal()].isEmpty();
        if (taken) {
            texts[role.ordinal()] = text;
        }
        return taken;
    }

    /** Of several times the one with the highest rank counts. Others are attributes, unless they state the same instant. */
    private boolean takeTime(double rankOfName, String name, String text) {
        ParsedTimestamp stated = ParsedTimestamp.parse(text).orElse(null);
        if (stated == null) {
            return false;
        }
        if (stated.assumedUtc() && name.toLowerCase(Locale.ROOT).contains("utc")) {
            stated = new ParsedTimestamp(stated.millis(), false);
        }
        // An instant wins over a time without a zone, unless it only says when a server got the point.
        double rank = stated.assumedUtc() ? rankOfName / 10 : rankOfName;
        if (time != null && rank <= timeRank) {
            return stated.millis() == time.millis();
        }
        if (time != null && time.millis() != stated.millis()) {
            attributes.put(timeName, timeText);
        }
        time = stated;
        timeRank = rank;
        timeName = name;
        timeText = text;
        return true;
    }

    /** When it was, if any property says so. */
    Optional<ParsedTimestamp> time() {
        return Optional.ofNullable(time);
    }

    /** Whether the name of that property says that it is local time. */
    boolean isLocalTime() {
        return time != null
                && time.assumedUtc()
                && timeName.toLowerCase(Locale.ROOT).contains("local");
    }

    /** When it began, or when it was. */
    Optional<ParsedTimestamp> begin() {
        return Optional.ofNullable(begin == null ? time : begin);
    }

    /** When it ended. */
    Optional<ParsedTimestamp> end() {
        return Optional.ofNullable(end);
    }

    /** A number in the unit of the lake, or NaN. */
    double number(Role role) {
        return numbers[role.ordinal()];
    }

    /** The same, but NaN for a negative one, which stands for an unknown speed or accuracy. */
    double positive(Role role) {
        return number(role) < 0 ? Double.NaN : number(role);
    }

    /** A text, or an empty one. */
    String text(Role role) {
        return texts[role.ordinal()];
    }

    /** Longitude in 1e-9 degrees that stands in the properties, or {@link DegreeParser#NONE}. */
    long lon() {
        return lon;
    }

    /** Latitude in 1e-9 degrees that stands in the properties, or {@link DegreeParser#NONE}. */
    long lat() {
        return lat;
    }

    /** A time for each position in milliseconds since 1970, or null. */
    @Nullable
    Numbers times() {
        return times;
    }

    /** What was measured there. */
    Map<ObservationKind, Double> measured() {
        return measured;
    }

    /** What was measured at each position. */
    Map<ObservationKind, Numbers> measuredAlong() {
        return measuredAlong;
    }

    /** All others as a JSON object, or null. The builder is empty afterwards. */
    @Nullable
    String attributes() {
        return attributes.build();
    }
}
