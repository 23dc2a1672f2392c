package datapunk.lake.mcp;

import io.vertx.core.json.jackson.JacksonCodec;
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;

/**
 * Keeps Vert.x on its streaming JSON codec. The SDK brings Jackson Databind, which Vert.x would otherwise load at
 * start-up and use everywhere, serialising any object by reflection.
 */
public final class StreamingJsonFactory implements JsonFactory {
    private static final JsonCodec CODEC = new JacksonCodec();

    @Override
    public JsonCodec codec() {
        return CODEC;
    }
}
