package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** The log level and the profile of a running process. */
public record DiagnosticsClient(LakeClient lake) {
    /** The log level, after changing it if one is given. */
    public String logLevel(Optional<String> level) {
        return level.map(name -> lake.send("PUT", "/api/log-level", JsonObject.of("level", name)))
                .orElseGet(() -> lake.send("GET", "/api/log-level", null))
                .getString("level");
    }

    /** Waits for a recording of this many seconds. */
    public byte[] profile(int seconds) {
        return lake.download("POST", "/api/profile", JsonObject.of("seconds", seconds));
    }
}
