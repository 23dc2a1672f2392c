package datapunk.lake.web.devices;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.model.live.SpeedUnit;
import datapunk.lake.web.request.BodyFields;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The body of a request that adds or changes a device or its key. What is wrong in it is a fault that names the member. */
final class DeviceRequest {
    /** A key needs no escaping in an address, a header or a profile. */
    static final Pattern KEY = Pattern.compile("[A-Za-z0-9_-]{16,128}");

    static final List<String> OF_PROFILE =
            List.of("name", "app", "own", "forwards", "friends", "speedUnit", "secret", "mapping");
    static final List<String> OF_CHANGE =
            Stream.concat(OF_PROFILE.stream(), Stream.of(Seen.FIELD)).toList();
    static final List<String> OF_KEY = List.of("key", "expires");
    static final List<String> OF_BOTH =
            Stream.concat(OF_PROFILE.stream(), OF_KEY.stream()).toList();

    private static final Pattern NAME = Pattern.compile("[^\\p{Cc}\\p{Cs}]{1,60}");
    private static final Pattern MAPPED = Pattern.compile("[^\\p{Cc}\\p{Cs}]{0,200}");
    private static final int MOST_MAPPED = 50;
    /** The size of a key of libsodium's secret box, which OwnTracks uses. Home Assistant writes it in hex. */
    private static final int SECRET_BYTES = 32;

    private static final int KEY_BYTES = 16;
    private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final BodyFields body;

    /** @param members the only ones that it may have */
    DeviceRequest(@Nullable Buffer body, List<String> members) {
        Fault usage = describe("Send a JSON object such as {\"name\": \"My phone\", \"app\": \"owntracks\"}.");
        this.body = BodyFields.read(body == null || body.length() == 0 ? Buffer.buffer("{}") : body, usage)
                .allow(members, _ -> describe("The body can only have the fields " + String.join(", ", members) + "."))
                .explain((field, expected) -> describe(field + " must be " + expected + "."));
    }

    /** The profile of a new device. A Traccar server forwards unless the request says otherwise. */
    Device.Profile profile() {
        App app = app().orElse(App.OTHER);
        return change(new Device.Profile("", true, app == App.TRACCAR_SERVER, false, MessageSettings.of(app)));
    }

    /** A profile with what the request names replaced. */
    Device.Profile change(Device.Profile before) {
        MessageSettings settings = before.settings();
        if (app().orElse(settings.app()) == App.LISTENBRAINZ && !flag("own", before.own())) {
            throw malformed("A scrobbler's plays always count as yours. Give the other person their own account.");
        }
        return new Device.Profile(
                body.json().containsKey("name") || before.name().isEmpty() ? name() : before.name(),
                flag("own", before.own()),
                flag("forwards", before.forwards()),
                flag("friends", before.friends()),
                new MessageSettings(
                        app().orElse(settings.app()),
                        body.json().containsKey("speedUnit") ? speedUnit() : settings.speedUnit(),
                        body.json().containsKey("secret") ? secret() : settings.secret(),
                        body.json().containsKey("mapping") ? mapping() : settings.mapping()));
    }

    Seen takeSeen() {
        return Seen.takeFrom(body.json());
    }

    /** The key that the person brings, or else a new one. */
    String key() {
        String key = text("key").map(String::strip).orElseGet(DeviceRequest::newKey);
        if (!KEY.matcher(key).matches()) {
            throw malformed(
                    "A key must be 16 to 128 letters, digits, hyphens or underscores. Omit it to generate one.");
        }
        return key;
    }

    /** Whether the request names a key instead of asking for a random one. */
    boolean choosesKey() {
        return text("key").isPresent();
    }

    private static String newKey() {
        byte[] bytes = new byte[KEY_BYTES];
        RANDOM.nextBytes(bytes);
        return "lk_" + HexFormat.of().formatHex(bytes);
    }

    /** When the key ends, UTC milliseconds. */
    OptionalLong expires(Instant now) {
        Optional<String> text = text("expires");
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            Instant end = Instant.parse(text.get());
            if (end.isAfter(now) && end.isBefore(LATEST)) {
                return OptionalLong.of(end.toEpochMilli());
            }
        } catch (DateTimeException e) {
            // Answered below.
        }
        throw malformed("expires must be a future timestamp, such as 2040-01-31T00:00:00Z.");
    }

    private String name() {
        return text("name")
                .map(String::strip)
                .filter(NAME.asMatchPredicate())
                .orElseThrow(() -> malformed("The device name must be a single line of 1 to 60 characters."));
    }

    private Optional<App> app() {
        return text("app")
                .map(code -> App.of(code)
                        .orElseThrow(
                                () -> notAmong("app", Stream.of(App.values()).map(App::code))));
    }

    private Optional<SpeedUnit> speedUnit() {
        return text("speedUnit")
                .map(code -> SpeedUnit.of(code)
                        .orElseThrow(() -> notAmong(
                                "speedUnit", Stream.of(SpeedUnit.values()).map(SpeedUnit::code))));
    }

    private String secret() {
        String secret = text("secret").orElse("");
        if ((secret.getBytes(StandardCharsets.UTF_8).length > SECRET_BYTES && !secret.matches("\\p{XDigit}{64}"))
                || secret.indexOf(0) >= 0) {
            throw malformed(
                    "The secret must be at most " + SECRET_BYTES + " bytes. Set a shorter one here and in the app.");
        }
        return secret;
    }

    private Map<String, String> mapping() {
        Object given = Objects.requireNonNullElseGet(body.json().getValue("mapping"), JsonObject::new);
        if (given instanceof JsonObject fields
                && fields.size() <= MOST_MAPPED
                && fields.stream().allMatch(DeviceRequest::isMapped)) {
            return fields.fieldNames().stream().collect(Collectors.toMap(field -> field, fields::getString));
        }
        throw malformed("mapping must have a JSON Pointer for each field, such as {\"lat\": \"/gps/0\"}.");
    }

    private static boolean isMapped(Map.Entry<String, Object> field) {
        return field.getValue() instanceof String pointer
                && (pointer.isEmpty() || pointer.startsWith("/"))
                && MAPPED.matcher(field.getKey() + pointer).matches();
    }

    private boolean flag(String member, boolean otherwise) {
        return body.refuseNull().find(member, Boolean.class).orElse(otherwise);
    }

    private Optional<String> text(String member) {
        return body.find(member, String.class);
    }

    private static RuntimeException notAmong(String member, Stream<String> codes) {
        return malformed(member + " must be one of " + codes.collect(Collectors.joining(", ")) + ".");
    }

    private static RuntimeException malformed(String sentence) {
        return describe(sentence).exception();
    }

    private static Fault describe(String sentence) {
        return Fault.user("device-malformed", sentence);
    }
}
