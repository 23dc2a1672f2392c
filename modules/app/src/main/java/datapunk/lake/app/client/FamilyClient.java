package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** The requests about the family map. Each returns the map as the account then sees it. */
public record FamilyClient(LakeClient lake) {
    private static final String PATH = "/api/family";

    /** Reads the map. */
    public JsonObject read() {
        return lake.send("GET", PATH, null);
    }

    /** Starts sharing the position of this device, or else the newest position of the account's own devices. */
    public JsonObject join(Optional<String> device) {
        return lake.send("PUT", PATH, JsonObject.of("sharing", true, "device", device.orElse(null)));
    }

    /** Stops sharing. */
    public JsonObject leave() {
        return lake.send("PUT", PATH, JsonObject.of("sharing", false, "device", null));
    }
}
