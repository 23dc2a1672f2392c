package datapunk.lake.formats.lakeexport;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.model.CleanJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The fields of a JSON object. Taking one removes it, so that those which remain are the unknown ones. */
final class LineFields {
    private static final JsonFactory JSON = new JsonFactoryBuilder()
            .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(ByteLines.MAX_LINE)
                    .build())
            .build();

    /** A field is missing or has the wrong form. */
    static final class InvalidField extends RuntimeException {
        private static final long serialVersionUID = 1;

        InvalidField(String name) {
            super(name, null, false, false);
        }
    }

    private record RawJson(String text) {}

    private final Map<String, Object> values = new HashMap<>();

    private LineFields() {}

    /** Parses a line. Its {@code attributes} keep their exact text, which is part of the identity of a point. */
    static LineFields parse(byte[] line) {
        try (JsonParser parser = JSON.createParser(line)) {
            if (parser.nextToken() == JsonToken.START_OBJECT
                    && read(parser, line) instanceof LineFields fields
                    && parser.nextToken() == null) {
                return fields;
            }
        } catch (IOException _) {
            // Reported below.
        }
        throw new InvalidField("");
    }

    private static Object read(JsonParser parser, byte[] line) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser, line);
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    list.add(read(parser, line));
                }
                yield list;
            }
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            default -> parser.currentToken();
        };
    }

    private static LineFields readObject(JsonParser parser, byte[] line) throws IOException {
        var fields = new LineFields();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            JsonToken token = parser.nextToken();
            if (token == JsonToken.START_OBJECT && name.equals("attributes")) {
                int from = (int) parser.currentTokenLocation().getByteOffset();
                int to = (int) parser.skipChildren().currentTokenLocation().getByteOffset() + 1;
                if (from < 0) {
                    throw new InvalidField(name); // The line is not UTF-8.
                }
                fields.values.put(name, new RawJson(new String(line, from, to - from, StandardCharsets.UTF_8)));
            } else if (token != JsonToken.VALUE_NULL) {
                fields.values.put(name, read(parser, line));
            }
        }
        return fields;
    }

    <T> Optional<T> take(String name, Class<T> type) {
        return Optional.ofNullable(values.remove(name)).map(value -> as(type, value, name));
    }

    <T> T require(String name, Class<T> type) {
        return take(name, type).orElseThrow(() -> new InvalidField(name));
    }

    /** The elements of an array, or none if it is absent. */
    <T> List<T> list(String name, Class<T> type) {
        return listOf(type, take(name, Object.class).orElse(List.of()), name);
    }

    static <T> List<T> listOf(Class<T> type, Object array, String name) {
        List<?> elements = as(List.class, array, name);
        return elements.stream().map(element -> as(type, element, name)).toList();
    }

    private static <T> T as(Class<T> type, Object value, String name) {
        if (!type.isInstance(value)) {
            throw new InvalidField(name);
        }
        return type.cast(value);
    }

    /** A number, or NaN if it is absent. */
    double number(String name) {
        return take(name, Double.class).orElse(Double.NaN);
    }

    /** UTC milliseconds. */
    OptionalLong time(String name) {
        Optional<String> text = take(name, String.class);
        try {
            return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(millis(text.get()));
        } catch (DateTimeException | ArithmeticException _) {
            throw new InvalidField(name);
        }
    }

    private static long millis(String text) {
        var parser = new TimestampParser();
        return parser.parse(text) && parser.hasZone()
                ? parser.millis()
                : Instant.parse(text).toEpochMilli();
    }

    Optional<String> attributes() {
        return take("attributes", RawJson.class).map(raw -> CleanJson.of(raw.text()));
    }

    Set<String> remaining() {
        return values.keySet();
    }
}
