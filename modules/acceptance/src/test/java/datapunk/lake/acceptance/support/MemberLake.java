package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;

/** The requests with which an administrator manages members, and with which they sign in. */
public record MemberLake(LakeUnderTest lake) {
    /** A member who has accepted the invitation. */
    public record Member(int id, String session, String token) {}

    public HttpRequest.Builder request(String secret, String method, String path, String body) {
        return lake.request(path)
                .setHeader("Authorization", "Bearer " + secret)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body));
    }

    public HttpResponse<String> send(String secret, String method, String path, String body) {
        return new LakeHttp(lake).send(request(secret, method, path, body));
    }

    /** A request of the administrator. */
    public HttpResponse<String> post(String path, String body) {
        return send(lake.token(), "POST", path, body);
    }

    /** The response to a request for a new member. */
    public JsonObject add(String name) {
        return json(201, post("/api/accounts", JsonObject.of("name", name).encode()));
    }

    public Member join(String name) {
        JsonObject added = add(name);
        JsonObject signedIn = json(200, signIn(code(added)));
        return new Member(id(added), signedIn.getString("secret"), signedIn.getString("token"));
    }

    public HttpResponse<String> signIn(String codeOrToken) {
        return send(
                "", "POST", "/api/session", JsonObject.of("token", codeOrToken).encode());
    }

    public HttpResponse<String> signIn(String name, String password) {
        return send(
                "",
                "POST",
                "/api/session/password",
                JsonObject.of("name", name, "password", password).encode());
    }

    public HttpResponse<String> setPassword(String secret, String password) {
        return send(
                secret,
                "PUT",
                "/api/password",
                JsonObject.of("password", password).encode());
    }

    /** The name of the account that has this secret, or the code of the refusal. */
    public String identify(String secret) {
        HttpResponse<String> response = send(secret, "GET", "/api/session", "");
        return response.statusCode() == 200
                ? json(200, response).getJsonObject("account").getString("name")
                : problem(401, response);
    }

    /** An account as the administrator's list has it. */
    public JsonObject listed(int id) {
        return json(200, send(lake.token(), "GET", "/api/accounts", "")).getJsonArray("accounts").stream()
                .map(JsonObject.class::cast)
                .filter(account -> account.getInteger("id") == id)
                .findFirst()
                .orElseThrow();
    }

    public static int id(JsonObject invited) {
        return invited.getJsonObject("account").getInteger("id");
    }

    public static String code(JsonObject invited) {
        return invited.getJsonObject("invitation").getString("code");
    }

    public static JsonObject json(int status, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        return new JsonObject(response.body());
    }

    public static String problem(int status, HttpResponse<String> response) {
        return json(status, response).getString("code");
    }
}
