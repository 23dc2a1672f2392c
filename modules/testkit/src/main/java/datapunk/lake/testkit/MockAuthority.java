package datapunk.lake.testkit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The device code and refresh endpoints of Microsoft's identity platform, as its documentation describes them. It is
 * stricter than Microsoft: only the latest refresh token is valid. Its access tokens are JWTs that {@link
 * Dovecot#acceptTokens} accepts. Thread-safe.
 */
public final class MockAuthority implements AutoCloseable {
    /** The only registration. */
    public static final String CLIENT_ID = "0f3c5e1a-7b2d-4c68-9a41-5d6e7f809b12";

    /** The code that the user is asked to enter. */
    public static final String USER_CODE = "KX7MQ4PD";

    static final byte[] KEY = "the key that signs access tokens".getBytes(StandardCharsets.US_ASCII);

    private record Reply(int status, String json) {}

    private final HttpServer server = HttpServer.create(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/common/oauth2/v2.0/", this::handle);
    private final Queue<Reply> scripted = new ArrayDeque<>();
    private String user = "";
    private boolean isApproved;
    private int issued;
    private String validRefreshToken = "";
    private int lifetime = 3_600;

    /** Starts it on loopback, without TLS. */
    public MockAuthority() throws IOException {
        server.start();
    }

    /** Returns what a connection has as its tenant. */
    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/common";
    }

    /** Lets a user enter the code. It holds for one sign-in. */
    public synchronized void approve(String name) {
        user = name;
        isApproved = true;
    }

    /** Ends the validity of the refresh token. */
    public synchronized void revoke() {
        validRefreshToken = "revoked";
    }

    /** Sets the seconds for which further access tokens are valid. */
    public synchronized void setLifetime(int seconds) {
        lifetime = seconds;
    }

    /** Gives this response to the next request. */
    public synchronized void answerOnce(int status, String json) {
        scripted.add(new Reply(status, json));
    }

    /** Returns how many pairs of tokens it has issued. */
    public synchronized int countIssued() {
        return issued;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, String> form = Stream.of(
                            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).split("&", -1))
                    .map(field ->
                            URLDecoder.decode(field, StandardCharsets.UTF_8).split("=", 2))
                    .collect(Collectors.toMap(field -> field[0], field -> field[1]));
            Reply reply = respond(exchange.getRequestURI().getPath().endsWith("/devicecode"), form);
            exchange.sendResponseHeaders(reply.status(), 0);
            exchange.getResponseBody().write(reply.json().getBytes(StandardCharsets.UTF_8));
        }
    }

    private synchronized Reply respond(boolean isStart, Map<String, String> form) {
        if (!scripted.isEmpty()) {
            return scripted.remove();
        }
        if (!CLIENT_ID.equals(form.get("client_id"))) {
            return refuse("unauthorized_client", "AADSTS700016: The application was not found.");
        }
        if (isStart) {
            return "offline_access https://outlook.office.com/IMAP.AccessAsUser.All".equals(form.get("scope"))
                    ? new Reply(200, """
                        {"user_code":"%s","device_code":"device+code","verification_uri":"%s/link","expires_in":900,"interval":1}
                        """.formatted(USER_CODE, url()))
                    : refuse("invalid_scope", "AADSTS70011: The scope is not valid.");
        }
        if ("refresh_token".equals(form.get("grant_type"))) {
            return validRefreshToken.equals(form.get("refresh_token"))
                    ? issue()
                    : refuse("invalid_grant", "AADSTS700082: " + form.get("refresh_token") + " has expired.");
        }
        if (!"urn:ietf:params:oauth:grant-type:device_code".equals(form.get("grant_type"))
                || !"device+code".equals(form.get("device_code"))) {
            return refuse("bad_verification_code", "AADSTS70018: The code is not valid.");
        }
        if (!isApproved) {
            return refuse("authorization_pending", "AADSTS70016: The user has not entered the code.");
        }
        isApproved = false;
        return issue();
    }

    private static Reply refuse(String error, String description) {
        return new Reply(
                400, "{\"error\":\"%s\",\"error_description\":\"%s\\r\\nTrace ID: 1\"}".formatted(error, description));
    }

    private Reply issue() {
        validRefreshToken = "refresh+" + ++issued;
        return new Reply(200, """
            {"token_type":"Bearer","expires_in":%d,"access_token":"%s","refresh_token":"%s"}
            """.formatted(lifetime, signToken(), validRefreshToken));
    }

    private String signToken() {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        long now = Instant.now().getEpochSecond();
        String content = Stream.of(
                        "{\"alg\":\"HS256\",\"typ\":\"JWT\"}",
                        "{\"sub\":\"%s\",\"jti\":\"%d\",\"iat\":%d,\"exp\":%d}"
                                .formatted(user, issued, now - 1, now + lifetime))
                .map(json -> base64.encodeToString(json.getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(KEY, "HmacSHA256"));
            return content + "." + base64.encodeToString(mac.doFinal(content.getBytes(StandardCharsets.US_ASCII)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
