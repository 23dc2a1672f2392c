package datapunk.lake.model.live;

import java.util.List;
import java.util.Map;

/**
 * What a device sent in one request or publication. It holds no credentials, because it may be kept in quarantine.
 *
 * @param body decompressed; must not be changed
 * @param mediaType as the sender states it, with its parameters, or empty
 * @param parameters of the query, and what path and headers say under the names that a query would use
 * @param topic of MQTT, or empty
 * @param app the protocol for which the address is meant, or {@link App#OTHER}; it decides only where the content cannot
 * @param received UTC milliseconds; the time of records that state none
 */
public record Message(
        byte[] body, String mediaType, Map<String, String> parameters, String topic, App app, long received) {
    /** Names of parameters that hold credentials, the likeliest first; receivers leave them out. */
    public static final List<String> CREDENTIALS =
            List.of("api_key", "token", "key", "apikey", "access_token", "password", "pass");

    /** The parameter that marks a message to Dawarich's address for OwnTracks, where speeds have other units. */
    public static final String AS_DAWARICH = "_dawarich";

    /** The header of Health Auto Export that names its time grouping, and the parameter that holds it. */
    public static final String GROUPING = "automation-aggregation";

    public Message {
        parameters = Map.copyOf(parameters);
    }
}
