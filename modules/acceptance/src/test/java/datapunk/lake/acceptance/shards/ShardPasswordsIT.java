package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.AuthenticatorApp;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShardedLakes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A password works at the address of every shard. */
@Tag("integrity")
class ShardPasswordsIT {
    private static final String PASSWORD = "correct horse battery";
    private static final String WRONG = "another long password";

    @Test
    void aPasswordFindsItsShardFollowsAMoveAndSurvivesTheOutageOfAnother(@TempDir Path folder) {
        try (var lakes = new ShardedLakes(folder, "eu")) {
            var main = new MemberLake(lakes.coordinator());
            var eu = new MemberLake(lakes.get("eu"));
            lakes.placeOn("eu");
            MemberLake.Member anna = lakes.addSignedIn("Anna");
            json(200, main.setPassword(anna.token(), PASSWORD));

            HttpResponse<String> forwarded = main.signIn("anna", PASSWORD);
            assertEquals("Anna", eu.identify(json(200, forwarded).getString("secret")));
            assertEquals(Optional.of(lakes.get("eu").url()), forwarded.headers().firstValue("Lake-Home"));
            assertFailuresAreAlike(main, 401, "sign-in-failed");

            // Each shard has its own administrator.
            json(200, eu.setPassword(lakes.get("eu").token(), PASSWORD));
            assertEquals("sign-in-failed", problem(401, main.signIn("owner", PASSWORD)));
            assertEquals(
                    "owner", eu.identify(json(200, eu.signIn("owner", PASSWORD)).getString("secret")));

            lakes.move(anna.id(), "main");
            assertEquals(
                    "Anna", main.identify(json(200, eu.signIn("Anna", PASSWORD)).getString("secret")));

            checkSecondFactor(lakes, main, eu);

            lakes.stop("eu");
            assertEquals(
                    "Anna",
                    main.identify(json(200, main.signIn("Anna", PASSWORD)).getString("secret")));
            assertFailuresAreAlike(main, 503, "shard-unreachable");
        }
    }

    /** The two shards have different keys, so after the move only the recovery codes work. */
    private static void checkSecondFactor(ShardedLakes lakes, MemberLake main, MemberLake eu) {
        MemberLake.Member ben = lakes.addSignedIn("Ben");
        json(200, main.setPassword(ben.token(), PASSWORD));
        var app = new AuthenticatorApp(json(200, main.send(ben.token(), "POST", "/api/second-factor/setup", ""))
                .getString("secret"));
        JsonObject body = JsonObject.of("password", PASSWORD, "code", app.readCode());
        JsonArray recoveryCodes = json(200, main.send(ben.token(), "POST", "/api/second-factor/enable", body.encode()))
                .getJsonArray("recoveryCodes");
        Function<String, HttpResponse<String>> signIn = code -> main.send(
                "",
                "POST",
                "/api/session/password",
                body.put("name", "Ben").put("code", code).encode());
        assertEquals("second-factor-needed", problem(401, main.signIn("Ben", PASSWORD)));
        assertEquals("Ben", eu.identify(json(200, signIn.apply(app.readCode(1))).getString("secret")));

        lakes.move(ben.id(), "main");
        assertEquals("second-factor-needed", problem(401, eu.signIn("Ben", PASSWORD)));
        assertEquals("second-factor-key-missing", problem(409, signIn.apply(app.readCode(1))));
        json(200, signIn.apply(recoveryCodes.getString(0)));
    }

    private static void assertFailuresAreAlike(MemberLake lake, int status, String code) {
        HttpResponse<String> known = lake.signIn("Anna", WRONG);
        HttpResponse<String> unknown = lake.signIn("Nobody", WRONG);
        assertEquals(code, problem(status, known));
        assertEquals(known.body(), unknown.body());
        assertEquals(known.headers().map().keySet(), unknown.headers().map().keySet());
    }
}
