package datapunk.lake.connections.oauth;

import io.vertx.core.json.JsonArray;
import java.time.Instant;

/** An access token, when it expires, and the refresh token that yields the next. */
public record OAuthTokens(String access, Instant expires, String refresh) {
    /** Reads what {@link #encode} wrote. */
    public static OAuthTokens decode(String text) {
        var json = new JsonArray(text);
        return new OAuthTokens(json.getString(0), Instant.ofEpochSecond(json.getLong(1)), json.getString(2));
    }

    /** Returns the text that is encrypted and stored in place of a password. */
    public String encode() {
        return JsonArray.of(access, expires.getEpochSecond(), refresh).encode();
    }

    @Override
    public String toString() {
        return "OAuthTokens[expires=" + expires + "]";
    }
}
