package datapunk.lake.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A payment as a reader has written it. */
public record StatementPayment(ItemRecord item, Map<String, String> attributes) {
    public static List<StatementPayment> listAll(CollectingSink sink) {
        return sink.items(ObservationKind.PAYMENT).stream()
                .map(item -> new StatementPayment(item, parse(item.attributes())))
                .toList();
    }

    /** Returns an attribute, or an empty text. */
    public String get(String name) {
        return attributes.getOrDefault(name, "");
    }

    public BigDecimal amount() {
        return new BigDecimal(get("amount"));
    }

    private static Map<String, String> parse(String json) {
        Map<String, String> values = new LinkedHashMap<>();
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                parser.nextToken();
                values.put(parser.currentName(), parser.getText());
                parser.skipChildren();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return values;
    }
}
