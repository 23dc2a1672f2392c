package datapunk.lake.web.receive;

import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Form;
import datapunk.lake.model.live.Message;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a request says beside its body. It finds the key, and makes a message that holds no credentials. */
final class Envelope {
    private static final String OWN_KEY = "lk_";
    private static final String MASK = "hidden";
    private static final int SHORTEST_KEY = 16;
    private static final List<String> KEY_HEADERS = List.of("X-API-Key", "X-API-Token");
    private static final Pattern KEY_IN_FORM =
            Pattern.compile("(^|[&?])(" + String.join("|", Message.CREDENTIALS) + ")=[^&?]*");

    /** Some trackers let people set nothing but their name. */
    private static final List<String> NAME_FIELDS = List.of("id", "deviceid", "acct");

    private static final Pattern KEY_IN_JSON =
            Pattern.compile("\"(?:device_id|deviceid|id)\"\\s*:\\s*\"(" + OWN_KEY + "[\\w-]+)\"");

    private final ReceiverPath.Match match;
    private final MultiMap headers;
    private final Map<String, String> parameters;
    private final List<String> secrets = new ArrayList<>(2);
    private final boolean overland;

    Envelope(ReceiverPath.Match match, String query, MultiMap headers) {
        this.match = match;
        this.headers = headers;
        this.parameters = query.isEmpty() ? new HashMap<>() : Form.fields(query);
        takeSecrets(parameters);
        KEY_HEADERS.forEach(header -> add(headers.get(header)));
        String authorization = Objects.toString(headers.get(HttpHeaders.AUTHORIZATION), "");
        if (authorization.regionMatches(true, 0, "Bearer ", 0, 7)) {
            add(authorization.substring(7));
        } else if (match.app() != App.API && authorization.regionMatches(true, 0, "Token ", 0, 6)) {
            add(authorization.substring(6));
        } else if (match.path().equals(ReceiverPath.REITTI_FILE) && !authorization.contains(" ")) {
            // Reitti's profile for GPSLogger sends the key without a scheme.
            add(authorization);
        }
        add(match.parts().get("key"));
        if (authorization.regionMatches(true, 0, "Basic ", 0, 6)) {
            userAndPassword(authorization.substring(6)).reversed().stream()
                    .filter(part -> secrets.isEmpty() || part.startsWith(OWN_KEY))
                    .forEach(this::add);
        }
        // Overland in its logging mode "Owntracks" sends "Basic KEY:" without Base64.
        this.overland = match.app() != App.API
                && (authorization.endsWith(":")
                        || Objects.toString(headers.get(HttpHeaders.USER_AGENT), "")
                                .startsWith("Overland/"));
        if (match.path().equals(ReceiverPath.DAWARICH_OWNTRACKS)) {
            parameters.put(Message.AS_DAWARICH, "true");
        }
        name(Message.GROUPING, headers.get(Message.GROUPING));
        name("u", headers.get("X-Limit-U"));
        name("d", headers.get("X-Limit-D"));
        name("device", match.parts().get("device"));
    }

    private static List<String> userAndPassword(String base64) {
        if (base64.endsWith(":")) {
            return List.of(base64.substring(0, base64.length() - 1));
        }
        try {
            return List.of(
                    new String(Base64.getDecoder().decode(base64.strip()), StandardCharsets.UTF_8).split(":", 2));
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    private void name(String parameter, @Nullable String value) {
        if (value != null && !value.isBlank()) {
            parameters.put(parameter, value);
        }
    }

    private void add(@Nullable String secret) {
        if (secret != null && !secret.isBlank()) {
            secrets.add(secret.strip());
        }
    }

    private void takeSecrets(Map<String, String> fields) {
        Message.CREDENTIALS.forEach(field -> add(fields.remove(field)));
        for (String field : NAME_FIELDS) {
            if (fields.getOrDefault(field, "").startsWith(OWN_KEY)) {
                add(fields.get(field));
            }
        }
    }

    ReceiverPath path() {
        return match.path();
    }

    /** Looks for a key in a body too, if it is a form or JSON that names its sender. */
    void searchIn(byte[] body) {
        if (Form.isForm(body)) {
            takeSecrets(Form.fields(new String(body, StandardCharsets.UTF_8)));
        } else {
            Matcher named = KEY_IN_JSON.matcher(new String(body, StandardCharsets.ISO_8859_1));
            if (named.find()) {
                add(named.group(1));
            }
        }
    }

    /** Of several secrets, such as the password of a proxy, the one that looks most like a key. */
    Optional<String> key() {
        return secrets.isEmpty()
                ? Optional.empty()
                : Optional.of(Collections.max(secrets, Comparator.comparingInt(Envelope::likeness)));
    }

    private static int likeness(String secret) {
        return isOfDevice(secret) ? 2 : secret.length() >= SHORTEST_KEY ? 1 : 0;
    }

    /** Whether the lake has made this key for a device. */
    static boolean isOfDevice(String key) {
        return key.startsWith(OWN_KEY);
    }

    /** @param received UTC milliseconds */
    Message message(byte[] body, long received) {
        String sent = new String(body, StandardCharsets.ISO_8859_1);
        String kept = masked(Form.isForm(body) ? KEY_IN_FORM.matcher(sent).replaceAll("") : sent);
        Map<String, String> named = new HashMap<>();
        parameters.forEach((name, value) -> named.put(masked(name), masked(value)));
        return new Message(
                kept.equals(sent) ? body : kept.getBytes(StandardCharsets.ISO_8859_1),
                Objects.toString(headers.get(HttpHeaders.CONTENT_TYPE), ""),
                named,
                "",
                overland ? App.OVERLAND : match.app(),
                received);
    }

    private String masked(String text) {
        return key().filter(key -> key.length() >= SHORTEST_KEY)
                .map(key -> text.replace(key, MASK))
                .orElse(text);
    }
}
