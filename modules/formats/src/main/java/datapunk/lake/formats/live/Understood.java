package datapunk.lake.formats.live;

import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * What a message turned out to be.
 *
 * @param elements number of its records as the sender counts them
 * @param encrypted whether it was opened with the secret of its device
 * @param names what people call its senders, by their identifiers, where the message says so
 */
public record Understood(App protocol, int elements, boolean encrypted, Map<String, String> names) {
    public Understood {
        names = Map.copyOf(names);
    }

    /** What the app has to be told. Traccar Client would take any text for a command. */
    public Reply reply() {
        return switch (protocol) {
            case OWNTRACKS -> json("[]");
            case OVERLAND, COLOTA, API, WEBHOOK, OTHER -> json("{\"result\":\"ok\"}");
            case DAWARICH -> json("{\"data\":[]}");
            case HEALTH_AUTO_EXPORT, HEALTH_CONNECT_WEBHOOK, LISTENBRAINZ -> json("{\"status\":\"ok\"}");
            case HOME_ASSISTANT -> json("{}");
            case PHONETRACK -> json("{\"done\":1,\"friends\":[]}");
            case ULOGGER -> json("{\"error\":false,\"trackid\":1}");
            case GPSLOGGER -> new Reply(200, "text/plain", "OK");
            case TRACCAR_CLIENT, TRACCAR_SERVER, OSMAND -> new Reply(200, "text/plain", "");
        };
    }

    /** The reply to OwnTracks that tells where friends are. @param secret encrypts it, if there is one; a message that was not encrypted with it learns of no friends */
    public Reply reply(List<Friend> friends, String secret) {
        if (friends.isEmpty() || (!secret.isEmpty() && !encrypted)) {
            return reply();
        }
        String messages = Friend.messages(friends);
        return json(
                encrypted
                        ? "{\"_type\":\"encrypted\",\"data\":\""
                                + new SecretBox(secret).seal(messages.getBytes(StandardCharsets.UTF_8)) + "\"}"
                        : messages);
    }

    private static Reply json(String body) {
        return new Reply(200, "application/json", body);
    }
}
