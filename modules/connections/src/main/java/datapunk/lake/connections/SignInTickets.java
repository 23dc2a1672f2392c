package datapunk.lake.connections;

import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.connections.oauth.MicrosoftAuthority;
import datapunk.lake.connections.oauth.MicrosoftAuthority.DeviceCode;
import datapunk.lake.connections.oauth.OAuthTokens;
import datapunk.lake.connections.secret.SecretCipher;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Carries a sign-in from step to step in an encrypted ticket, so that any process can continue it and nothing is stored
 * until the connection is. A ticket opens only for the account, the server and the registration that it was made for.
 */
record SignInTickets(SecretCipher cipher, Owner owner, ConnectionSettings settings) {
    private static final Duration LIFETIME = Duration.ofMinutes(30);

    /** Starts a sign-in if the ticket is empty, and otherwise asks once whether its user has finished. */
    ConnectionsApi.SignIn advance(MicrosoftAuthority authority, String ticket) {
        if (ticket.isEmpty()) {
            return describe(authority.start());
        }
        JsonObject state = open(ticket);
        if (state.containsKey("tokens")) {
            return new ConnectionsApi.SignIn(ticket, true, "", "", 0);
        }
        var waiting = new DeviceCode(
                state.getString("secret"),
                state.getString("address"),
                state.getString("code"),
                state.getInteger("interval"));
        MicrosoftAuthority.Progress progress = authority.poll(waiting);
        return progress.tokens()
                .map(tokens ->
                        new ConnectionsApi.SignIn(seal(JsonObject.of("tokens", tokens.encode())), true, "", "", 0))
                .orElseGet(() -> describe(
                        new DeviceCode(waiting.secret(), waiting.address(), waiting.code(), progress.interval())));
    }

    /** Returns the tokens of a sign-in that is done. */
    OAuthTokens redeem(String ticket) {
        return Optional.ofNullable(open(ticket).getString("tokens"))
                .map(OAuthTokens::decode)
                .orElseThrow(() -> SettingsValidator.refuse("The sign-in with Microsoft is not finished yet."));
    }

    private ConnectionsApi.SignIn describe(DeviceCode waiting) {
        String ticket = seal(JsonObject.of(
                "secret", waiting.secret(),
                "address", waiting.address(),
                "code", waiting.code(),
                "interval", waiting.interval()));
        return new ConnectionsApi.SignIn(ticket, false, waiting.address(), waiting.code(), waiting.interval());
    }

    private String seal(JsonObject state) {
        return cipher.seal(identify(), JsonArray.of(Instant.now().plus(LIFETIME).getEpochSecond(), state));
    }

    private JsonObject open(String ticket) {
        return cipher.open(identify(), ticket)
                .filter(content -> content.getLong(0) > Instant.now().getEpochSecond())
                .map(content -> content.getJsonObject(1))
                .orElseThrow(() -> SyncFailure.SIGN_IN_EXPIRED.because(
                        "This sign-in has expired, or was made for other settings. Sign in again."));
    }

    /** The user name is left out, so that a mistake in it needs no second sign-in. */
    private UUID identify() {
        ConnectionSettings.OAuthClient client = settings.oauth().orElseThrow();
        var purpose = JsonArray.of(
                "sign-in",
                owner.shard(),
                settings.address(),
                settings.certificate(),
                settings.allowUnencrypted(),
                client.clientId(),
                client.tenant());
        return new Sha256().add(purpose.encode()).id();
    }
}
