package datapunk.lake.store.write;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JSON columns of the ledger's tables. */
public final class StoredJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private StoredJson() {}

    /** An object of numbers, keys in order. */
    public static String counts(Map<String, Long> counts) {
        return written(json -> {
            json.writeStartObject();
            for (var entry : new TreeMap<>(counts).entrySet()) {
                json.writeNumberField(entry.getKey().replace('\u0000', '\ufffd'), entry.getValue());
            }
            json.writeEndObject();
        });
    }

    /** Reads what {@link #counts(Map)} wrote. */
    static Map<String, Long> counts(String text) {
        Map<String, Long> counts = new TreeMap<>();
        try (JsonParser json = FACTORY.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_NUMBER_INT) {
                    counts.put(json.currentName(), json.getLongValue());
                }
            }
            return counts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An object of strings. */
    static String options(Map<String, String> options) {
        return written(json -> {
            json.writeStartObject();
            for (var entry : options.entrySet()) {
                json.writeStringField(entry.getKey(), entry.getValue());
            }
            json.writeEndObject();
        });
    }

    /** Reads what {@link #options(Map)} wrote. */
    public static Map<String, String> options(String text) {
        Map<String, String> options = new TreeMap<>();
        try (JsonParser json = FACTORY.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING) {
                    options.put(json.currentName(), json.getText());
                }
            }
            return options;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An array of {@code {"path","name","kept"}}. */
    static String inputs(List<InputPath> inputs) {
        return written(json -> {
            json.writeStartArray();
            for (InputPath g : inputs) {
                json.writeStartObject();
                json.writeStringField("path", g.path());
                json.writeStringField("name", g.name());
                json.writeBooleanField("kept", g.kept());
                if (g.bytes() >= 0) {
                    json.writeNumberField("bytes", g.bytes());
                }
                if (g.modified() != 0) {
                    json.writeNumberField("modified", g.modified());
                }
                if (!g.from().isEmpty()) {
                    json.writeStringField("from", g.from());
                }
                if (!g.identity().isEmpty()) {
                    json.writeStringField("identity", g.identity());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    /** Reads what {@link #inputs(List)} wrote. */
    public static List<InputPath> inputs(String text) {
        List<InputPath> inputs = new ArrayList<>();
        try (JsonParser json = FACTORY.createParser(text)) {
            String path = "";
            String name = "";
            String from = "";
            String identity = "";
            boolean kept = false;
            long bytes = -1;
            long modified = 0;
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING && "path".equals(json.currentName())) {
                    path = json.getText();
                } else if (token == JsonToken.VALUE_STRING && "from".equals(json.currentName())) {
                    from = json.getText();
                } else if (token == JsonToken.VALUE_STRING && "identity".equals(json.currentName())) {
                    identity = json.getText();
                } else if (token == JsonToken.VALUE_STRING) {
                    name = json.getText();
                } else if (token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE) {
                    kept = json.getBooleanValue();
                } else if (token == JsonToken.VALUE_NUMBER_INT && "bytes".equals(json.currentName())) {
                    bytes = json.getLongValue();
                } else if (token == JsonToken.VALUE_NUMBER_INT) {
                    modified = json.getLongValue();
                } else if (token == JsonToken.END_OBJECT) {
                    inputs.add(new InputPath(path, name, kept, bytes, modified, from, identity));
                    identity = "";
                    from = "";
                    bytes = -1;
                    modified = 0;
                }
            }
            return inputs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface JsonContent {
        void write(JsonGenerator json) throws IOException;
    }

    private static String written(JsonContent jsonContent) {
        var text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            jsonContent.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
