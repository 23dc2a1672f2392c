package datapunk.lake.web.account;

import datapunk.lake.bus.Fault;
import io.vertx.core.json.JsonObject;
import java.text.Normalizer;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the fields of requests about accounts. */
final class AccountRequest {
    static final String NAME = "name";
    static final String SECONDS = "seconds";

    private static final int MAX_NAME_LENGTH = 64;
    private static final Duration DEFAULT_VALIDITY = Duration.ofDays(7);
    private static final Duration MAX_VALIDITY = Duration.ofDays(30);

    /** Control and formatting characters, and any space but a single plain one, would let two names look the same. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Z}&&[^ \\u200C\\u200D]]| {2}");

    private static final Pattern LETTER = Pattern.compile("\\p{L}");

    private final JsonObject body;

    /** Fails with {@code body-malformed} if the body has any other than these fields. */
    AccountRequest(JsonObject body, String... fields) {
        if (!List.of(fields).containsAll(body.fieldNames())) {
            throw Fault.user(
                            "body-malformed", "The body may have only these fields: " + String.join(", ", fields) + ".")
                    .exception();
        }
        this.body = body;
    }

    /** The name of a new account. It contains a letter, so it cannot be mistaken for an ID. */
    String name() {
        String name = body.getValue(NAME) instanceof String text
                ? Normalizer.normalize(text.strip(), Normalizer.Form.NFC)
                : "";
        if (name.codePointCount(0, name.length()) > MAX_NAME_LENGTH
                || !LETTER.matcher(name).find()
                || INVISIBLE.matcher(name).find()) {
            throw Fault.user(
                            "account-name-invalid",
                            "A name needs at least one letter and at most " + MAX_NAME_LENGTH
                                    + " characters, with no invisible characters or double spaces.")
                    .exception();
        }
        return name;
    }

    /** How long the invitation is valid. */
    Duration validity() {
        if (!body.containsKey(SECONDS)) {
            return DEFAULT_VALIDITY;
        }
        if (body.getValue(SECONDS) instanceof Integer seconds && seconds > 0 && seconds <= MAX_VALIDITY.toSeconds()) {
            return Duration.ofSeconds(seconds);
        }
        throw Fault.user(
                        "body-malformed",
                        "An invitation is valid for a whole number of seconds between 1 and " + MAX_VALIDITY.toSeconds()
                                + " (" + MAX_VALIDITY.toDays() + " days).")
                .exception();
    }
}
