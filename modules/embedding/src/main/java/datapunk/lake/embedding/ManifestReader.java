package datapunk.lake.embedding;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Parses and validates {@code manifest.json}. */
final class ManifestReader {
    private static final List<String> FIELDS = List.of(
            "model",
            "model_sha256",
            "tokenizer",
            "tokenizer_sha256",
            "dimensions",
            "pooling",
            "query_prefix",
            "document_prefix",
            "max_tokens",
            "languages");

    private final String location;
    private final Map<String, Object> values = new HashMap<>();

    /** A JSON value that is neither a string nor a list. */
    private record Literal(String json) {
        @Override
        public String toString() {
            return json;
        }
    }

    private ManifestReader(String location) {
        this.location = location;
    }

    static Manifest read(ModelFiles files) {
        files.require(ModelFiles.MANIFEST);
        ManifestReader reader = new ManifestReader(files.location(ModelFiles.MANIFEST));
        try (InputStream in = files.open(ModelFiles.MANIFEST);
                JsonParser parser = new JsonFactory().createParser(in)) {
            reader.parse(parser);
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            throw reader.invalid("it is not valid JSON" + (at == null ? "" : " at line " + at.getLineNr()));
        } catch (IOException e) {
            throw new ModelException("Cannot read " + reader.location + ": " + Messages.reason(e) + ".", e);
        }
        return reader.manifest();
    }

    private void parse(JsonParser parser) throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw invalid("it must be a JSON object");
        }
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            if (!FIELDS.contains(field)) {
                throw invalid("unknown field " + Messages.quote(field) + ". Use " + String.join(", ", FIELDS));
            }
            parser.nextToken();
            if (values.put(field, value(parser)) != null) {
                throw invalid(Messages.quote(field) + " appears twice");
            }
        }
        if (parser.nextToken() != null) {
            throw invalid("there is text after the JSON object");
        }
    }

    private static Object value(JsonParser parser) throws IOException {
        if (parser.hasToken(JsonToken.START_ARRAY)) {
            List<Object> items = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                items.add(value(parser));
            }
            return items;
        }
        String text = parser.getText();
        boolean isString = parser.hasToken(JsonToken.VALUE_STRING);
        parser.skipChildren();
        return isString ? text : new Literal(text);
    }

    private Manifest manifest() {
        return new Manifest(
                file("model", "model.onnx"),
                file("tokenizer", "tokenizer.json"),
                number("dimensions", 8, 4096),
                Pooling.valueOf(
                        text("pooling", "mean|cls", "\"mean\" or \"cls\"").toUpperCase(Locale.ROOT)),
                prefix("query_prefix"),
                prefix("document_prefix"),
                number("max_tokens", 16, 8192),
                languages(),
                List.of());
    }

    private Manifest.HashedFile file(String field, String defaultName) {
        values.putIfAbsent(field, defaultName);
        return new Manifest.HashedFile(
                text(field, "\\w[\\w.+-]{0,199}", "the name of a file in the model's folder"),
                text(field + "_sha256", "\\p{XDigit}{64}", "the 64 hexadecimal digits that sha256sum prints")
                        .toLowerCase(Locale.ROOT));
    }

    private String prefix(String field) {
        values.putIfAbsent(field, "");
        return text(field, "(?s).{0,500}", "a string of at most 500 characters");
    }

    private String text(String field, String pattern, String expected) {
        if (values.get(field) instanceof String text && text.matches(pattern)) {
            return text;
        }
        throw invalidValue(field, expected);
    }

    private int number(String field, int min, int max) {
        if (values.get(field) instanceof Literal(String json) && json.matches("\\d{1,9}")) {
            int number = Integer.parseInt(json);
            if (number >= min && number <= max) {
                return number;
            }
        }
        throw invalidValue(field, "a whole number from " + min + " to " + max + ", without quotation marks");
    }

    private List<String> languages() {
        Set<String> codes = Set.of(Locale.getISOLanguages());
        if (values.get("languages") instanceof List<?> list && codes.containsAll(list)) {
            return list.stream().map(String::valueOf).distinct().toList();
        }
        throw invalidValue("languages", "a list of ISO 639-1 codes, such as [\"en\", \"de\"]");
    }

    private ModelException invalidValue(String field, String expected) {
        Object value = values.get(field);
        String found = value == null ? "missing" : Messages.quote(value.toString());
        return invalid(Messages.quote(field) + " is " + found + ". It must be " + expected);
    }

    private ModelException invalid(String problem) {
        return new ModelException("Invalid manifest " + location + ": " + problem + ".", null);
    }
}
