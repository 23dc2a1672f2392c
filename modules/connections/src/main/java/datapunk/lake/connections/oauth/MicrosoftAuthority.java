package datapunk.lake.connections.oauth;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings.OAuthClient;
import datapunk.lake.connections.source.AccountHttpClient;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.SyncFailure;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.entity.UrlEncodedFormEntity;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.message.BasicNameValuePair;

/** The requests of the device code flow (RFC 8628), and those that refresh a token, to Microsoft's identity platform. Blocks. */
public record MicrosoftAuthority(RemoteAccount account) {
    private static final String PUBLIC_CLOUD = "https://login.microsoftonline.com/";
    private static final String SCOPE = "offline_access https://outlook.office.com/IMAP.AccessAsUser.All";
    private static final String DEVICE_GRANT = "urn:ietf:params:oauth:grant-type:device_code";
    private static final Set<String> PASSING = Set.of(
            SyncFailure.SERVER_FAILED.code(), SyncFailure.SERVER_UNREACHABLE.code(), SyncFailure.HOST_UNKNOWN.code());
    private static final int MAX_RESPONSE_BYTES = 100_000;
    private static final int USUAL_INTERVAL = 5;
    private static final int MAX_INTERVAL = 60;
    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_REASON = 300;

    /**
     * A sign-in that waits for its user.
     *
     * @param secret what the lake asks for the tokens with
     * @param code what the user enters at the address
     */
    public record DeviceCode(String secret, String address, String code, int interval) {
        @Override
        public String toString() {
            return "DeviceCode[" + address + "]";
        }
    }

    /** How far a sign-in is. Until it has tokens, the next request is due after so many seconds. */
    public record Progress(Optional<OAuthTokens> tokens, int interval) {}

    /** Returns the address below which the endpoints lie. */
    private URI url() {
        String tenant = client().tenant();
        return URI.create((tenant.contains("://") ? tenant : PUBLIC_CLOUD + tenant).replaceFirst("(?<!/)/*+$", "/"));
    }

    private OAuthClient client() {
        return account.settings().oauth().orElseThrow();
    }

    /** Starts a sign-in. */
    public DeviceCode start() {
        JsonObject response = post("devicecode", Map.of("scope", SCOPE));
        if (response.containsKey("error")) {
            throw SyncFailure.SIGN_IN_REFUSED.because(
                    "Microsoft refused the registration. Check the client ID and the tenant. " + quote(response, ""));
        }
        String address = requireText(response, "verification_uri");
        if (!address.matches("https?://\\S+")) {
            throw explainUnusable();
        }
        return new DeviceCode(
                requireText(response, "device_code"),
                address,
                requireText(response, "user_code"),
                readSeconds(response, "interval", USUAL_INTERVAL, MAX_INTERVAL));
    }

    /** Asks once whether the user has signed in. A passing failure doubles the interval, until that is over a minute. */
    public Progress poll(DeviceCode waiting) {
        JsonObject response;
        try {
            response = post("token", Map.of("grant_type", DEVICE_GRANT, "device_code", waiting.secret()));
        } catch (FaultException e) {
            if (!PASSING.contains(e.fault().code()) || 2 * waiting.interval() > MAX_INTERVAL) {
                throw e;
            }
            return new Progress(Optional.empty(), 2 * waiting.interval());
        }
        return switch (response.getString("error", "")) {
            case "" -> new Progress(Optional.of(readTokens(response, requireText(response, "refresh_token"))), 0);
            case "authorization_pending" -> new Progress(Optional.empty(), waiting.interval());
            case "slow_down" -> new Progress(Optional.empty(), waiting.interval() + USUAL_INTERVAL);
            case "authorization_declined", "access_denied" ->
                throw SyncFailure.SIGN_IN_REFUSED.because("The sign-in was declined on Microsoft's page.");
            case "expired_token" ->
                throw SyncFailure.SIGN_IN_EXPIRED.because("The code was not entered in time. Sign in again.");
            default ->
                throw SyncFailure.SIGN_IN_REFUSED.because(
                        "Microsoft refused the sign-in. Check that the registration allows public client flows and this kind of account. "
                                + quote(response, waiting.secret()));
        };
    }

    /** Returns the next tokens. A server need not replace the refresh token. */
    OAuthTokens refresh(OAuthTokens old) {
        JsonObject response =
                post("token", Map.of("grant_type", "refresh_token", "refresh_token", old.refresh(), "scope", SCOPE));
        return switch (response.getString("error", "")) {
            case "" ->
                readTokens(
                        response,
                        response.containsKey("refresh_token") ? requireText(response, "refresh_token") : old.refresh());
            case "invalid_grant", "interaction_required", "consent_required" ->
                throw SyncFailure.SIGN_IN_EXPIRED.because(
                        "The sign-in with Microsoft has expired or was revoked. Sign in again, and the sync continues where it stopped. "
                                + quote(response, old.refresh()));
            default ->
                throw SyncFailure.SIGN_IN_FAILED.because(
                        "Microsoft did not renew the sign-in. Check that the registration still exists. "
                                + quote(response, old.refresh()));
        };
    }

    /** Without a lifetime, an access token is used once. */
    private OAuthTokens readTokens(JsonObject response, String refreshToken) {
        Instant expires = Instant.now().plusSeconds(readSeconds(response, "expires_in", 1, MAX_SECONDS));
        return new OAuthTokens(requireText(response, "access_token"), expires, refreshToken);
    }

    /** Returns the JSON of a success, or that of a refusal, which has an {@code error}. No redirect is followed. */
    private JsonObject post(String endpoint, Map<String, String> fields) {
        if (!url().getScheme().equals("https")) {
            account.requireUnencryptedAllowed();
        }
        var request = new HttpPost(url().resolve("oauth2/v2.0/" + endpoint));
        request.setEntity(new UrlEncodedFormEntity(
                Stream.concat(Stream.of(Map.entry("client_id", client().clientId())), fields.entrySet().stream())
                        .map(field -> new BasicNameValuePair(field.getKey(), field.getValue()))
                        .toList(),
                StandardCharsets.UTF_8));
        try (var http = AccountHttpClient.create(account)) {
            ClassicHttpResponse response = http.executeOpen(null, request, null);
            int status = response.getCode();
            if (status != 200 && status != 400 && status != 401) {
                throw SyncFailure.SERVER_FAILED.because(
                        "The sign-in at " + url().getHost() + " responded with HTTP status " + status + ".");
            }
            var json = new JsonObject(
                    Buffer.buffer(response.getEntity().getContent().readNBytes(MAX_RESPONSE_BYTES)));
            boolean isRefusal = json.getValue("error") instanceof String error && !error.isEmpty();
            if (isRefusal == (status == 200) || "temporarily_unavailable".equals(json.getValue("error"))) {
                throw explainUnusable();
            }
            return json;
        } catch (DecodeException _) {
            throw explainUnusable();
        } catch (IOException e) {
            throw SyncFailure.explainNetwork(url(), e);
        }
    }

    private String requireText(JsonObject response, String field) {
        if (response.getValue(field) instanceof String text && text.matches("[ -~]+")) {
            return text;
        }
        throw explainUnusable();
    }

    private static int readSeconds(JsonObject response, String field, int usual, int limit) {
        String text = String.valueOf(response.getValue(field));
        return text.matches("\\d{1,9}") ? Math.clamp(Integer.parseInt(text), 1, limit) : usual;
    }

    private FaultException explainUnusable() {
        return SyncFailure.SERVER_FAILED.because(
                "The sign-in at " + url().getHost() + " is not available, or sent an unusable response.");
    }

    /** Returns the first line of a refusal, whose AADSTS number explains it, without the secret that was sent. */
    private static String quote(JsonObject refusal, String secret) {
        String reason = String.valueOf(refusal.getValue("error_description", refusal.getValue("error")));
        String line = (secret.isEmpty() ? reason : reason.replace(secret, "•••")).split("\\p{Cc}| Trace ID", 2)[0];
        return "(" + (line.length() > MAX_REASON ? line.substring(0, MAX_REASON) + "…" : line) + ")";
    }
}
