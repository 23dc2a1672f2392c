package datapunk.lake.web.streets;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the metadata of a PMTiles file says that the lake needs. The rest is passed over, so that it takes no memory.
 *
 * @param layers names of the layers
 * @param attribution who made the map, as plain text; empty if nobody is named
 */
record MapDescription(Set<String> layers, String attribution) {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int MAX_LAYERS = 1_000;
    private static final int MAX_NAME = 100;
    private static final int MAX_ATTRIBUTION = 1_000;

    /** Reads metadata; an {@link IOException} says that it is no JSON object. */
    static MapDescription read(InputStream metadata) throws IOException {
        var layers = new TreeSet<String>();
        String attribution = "";
        try (JsonParser json = JSON.createParser(metadata)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("no JSON object");
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String field = json.currentName();
                JsonToken value = json.nextToken();
                if (field.equals("attribution") && value == JsonToken.VALUE_STRING) {
                    attribution = plain(json.getText());
                } else if (field.equals("vector_layers") && value == JsonToken.START_ARRAY) {
                    readLayers(json, layers);
                } else {
                    json.skipChildren();
                }
            }
            if (json.currentToken() != JsonToken.END_OBJECT) {
                throw new IOException("cut off");
            }
        }
        return new MapDescription(layers, attribution);
    }

    private static void readLayers(JsonParser json, Set<String> layers) throws IOException {
        while (json.nextToken() == JsonToken.START_OBJECT) {
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                boolean isName = json.currentName().equals("id");
                if (json.nextToken() == JsonToken.VALUE_STRING
                        && isName
                        && layers.size() < MAX_LAYERS
                        && json.getTextLength() <= MAX_NAME) {
                    layers.add(json.getText());
                }
                json.skipChildren();
            }
        }
    }

    /** Attributions are usually links in HTML. */
    static String plain(String html) {
        return html.substring(0, Math.min(MAX_ATTRIBUTION, html.length()))
                .replaceAll("<[^<>]*+>", "")
                .replace("&copy;", "©")
                .replace("&amp;", "&")
                .replaceAll("\\s+", " ")
                .strip();
    }
}
