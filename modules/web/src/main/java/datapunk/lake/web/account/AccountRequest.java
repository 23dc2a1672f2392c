package datapunk.lake.web.account;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.account.AccountName;
import datapunk.lake.model.account.Home;
import datapunk.lake.web.request.BodyFields;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Reads the fields of requests about accounts. */
final class AccountRequest {
    static final String NAME = "name";
    static final String SECONDS = "seconds";
    static final String HOME = "home";

    private static final Duration DEFAULT_VALIDITY = Duration.ofDays(7);
    private static final Duration MAX_VALIDITY = Duration.ofDays(30);

    private final JsonObject body;

    /** Fails with {@code body-malformed} if the body has any other than these fields. */
    AccountRequest(JsonObject body, String... fields) {
        String usage = "The body may have only these fields: " + String.join(", ", fields) + ".";
        this.body = new BodyFields(body).explain(usage).allow(fields).json();
    }

    /** The name of a new account. */
    String name() {
        return parseName(body.getValue(NAME) instanceof String text ? text : "");
    }

    /** Checks a sign-in name or a display name. */
    static String parseName(String typed) {
        return AccountName.parse(typed)
                .orElseThrow(() -> Fault.user(
                                "account-name-invalid",
                                "A name starts with a letter and has at most " + AccountName.MAX_LENGTH
                                        + " characters, with no invisible characters or double spaces.")
                        .exception());
    }

    /** Fails with {@code account-name-mismatch} unless the body has this name, in any case. */
    void requireName(String expected) {
        String given = body.getValue(NAME) instanceof String text ? text : "";
        if (!AccountName.parse(given).orElse(given).equalsIgnoreCase(expected)) {
            throw Fault.user(
                            "account-name-mismatch",
                            "Nothing was deleted. To confirm, give the account's name in \"name\".")
                    .exception();
        }
    }

    /** Where a new member lives, if the body says so. */
    Optional<Home> home() {
        if (body.getValue(HOME) == null) {
            return Optional.empty();
        }
        JsonObject home = body.getValue(HOME) instanceof JsonObject object ? object : new JsonObject();
        if (home.size() == 1 && home.getValue("country") instanceof String code && code.matches("[A-Za-z]{2}")) {
            return Optional.of(new Home.Country(code.toUpperCase(Locale.ROOT)));
        }
        if (home.size() == 2
                && home.getValue("lat") instanceof Number lat
                && home.getValue("lon") instanceof Number lon
                && Math.abs(lat.doubleValue()) <= 90
                && Math.abs(lon.doubleValue()) <= 180) {
            return Optional.of(new Home.Position(lat.doubleValue(), lon.doubleValue()));
        }
        throw Fault.user(
                        "home-invalid",
                        "A home is a country, such as {\"country\": \"DE\"}, or a position in degrees, such as"
                                + " {\"lat\": 52.5, \"lon\": 13.4}.")
                .exception();
    }

    /** How long the invitation is valid. */
    Duration validity() {
        return new BodyFields(body)
                .refuseNull()
                .explain("An invitation is valid for a whole number of seconds between 1 and "
                        + MAX_VALIDITY.toSeconds() + " (" + MAX_VALIDITY.toDays() + " days).")
                .find(SECONDS, Long.class, seconds -> seconds > 0 && seconds <= MAX_VALIDITY.toSeconds())
                .map(Duration::ofSeconds)
                .orElse(DEFAULT_VALIDITY);
    }
}
