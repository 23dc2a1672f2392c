package datapunk.lake.web.export;

import io.vertx.core.json.JsonObject;

/** One line of JSON for each element. */
final class Ndjson implements ExportFormat {
    @Override
    public String mediaType() {
        return RecordFormat.NDJSON.mediaType();
    }

    @Override
    public boolean accepts(JsonObject element) {
        return true;
    }

    @Override
    public String header(String name) {
        return "";
    }

    @Override
    public String element(JsonObject element) {
        return element.encode() + "\n";
    }

    @Override
    public String footer() {
        return "";
    }
}
