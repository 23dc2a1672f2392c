package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShardedLakes;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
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

            lakes.stop("eu");
            assertEquals(
                    "Anna",
                    main.identify(json(200, main.signIn("Anna", PASSWORD)).getString("secret")));
            assertFailuresAreAlike(main, 503, "shard-unreachable");
        }
    }

    private static void assertFailuresAreAlike(MemberLake lake, int status, String code) {
        HttpResponse<String> known = lake.signIn("Anna", WRONG);
        HttpResponse<String> unknown = lake.signIn("Nobody", WRONG);
        assertEquals(code, problem(status, known));
        assertEquals(known.body(), unknown.body());
        assertEquals(known.headers().map().keySet(), unknown.headers().map().keySet());
    }
}
