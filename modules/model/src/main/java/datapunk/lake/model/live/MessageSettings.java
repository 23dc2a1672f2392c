package datapunk.lake.model.live;

import java.util.Map;
import java.util.Optional;

/**
 * How the messages of a device are read, beyond what they say themselves.
 *
 * @param app what sends them; apps that share a protocol differ in their units
 * @param speedUnit set when it is not the usual one of the app
 * @param secret with which the app encrypts its messages, or empty
 * @param mapping for a webhook: where each field of the push API is in its JSON, as JSON Pointer (RFC 6901)
 */
public record MessageSettings(App app, Optional<SpeedUnit> speedUnit, String secret, Map<String, String> mapping) {
    public MessageSettings {
        mapping = Map.copyOf(mapping);
    }

    /** The usual settings of an app. */
    public static MessageSettings of(App app) {
        return new MessageSettings(app, Optional.empty(), "", Map.of());
    }

    /** Everything but the secret. */
    @Override
    public String toString() {
        return "MessageSettings[app=" + app + ", speedUnit=" + speedUnit + ", mapping=" + mapping + "]";
    }
}
