package datapunk.lake.acceptance.sharing;

import static datapunk.lake.acceptance.support.GeofenceAccount.point;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShareLink;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links to the live position, and the password of a link. */
@Tag("integrity")
class LiveShareIT {
    private static LakeUnderTest lake;

    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    @BeforeAll
    static void start(@TempDir Path data) {
        lake = LakeUnderTest.withSettings(
                LakeUnderTest.newDatabase(), data, Map.of("LAKE_LIMIT_PASSWORD_NAME", "3/100h"));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private void report(GeofenceAccount account, String key, int secondsAgo, double lon) {
        account.report(key, List.of(point(now.minusSeconds(secondsAgo), lon, 52.5, 12)));
        account.get("/api/geofences"); // waits for compaction
    }

    private static HttpResponse<String> unlock(ShareLink link, String password) {
        String body = JsonObject.of("password", password).encode();
        return new MemberLake(lake).send(link.token(), "POST", "/api/shared/unlock", body);
    }

    @Test
    void aLiveLinkShowsOnlyTheCurrentPositionOutsideZones() {
        var anna = GeofenceAccount.join(lake, "Anna");
        String phone = anna.addDevice("Phone", true);
        json(201, anna.send("POST", "/api/privacy-zones", "{'name':'Home','lon':13.4,'lat':52.5}"));
        report(anna, phone, 3600, 13.1);
        ShareLink link = ShareLink.create(anna, "{'live':true}");
        JsonObject unknown = link.view();
        assertNull(unknown.getValue("position"), "a position from before the link is history");
        assertEquals(
                3600,
                (double) Duration.between(now, Instant.parse(unknown.getString("expires")))
                        .toSeconds(),
                300);

        report(anna, phone, 60, 13.2);
        assertEquals(
                "{\"lon\":13.2,\"lat\":52.5,\"time\":\"" + now.minusSeconds(60) + "\",\"accuracy\":12.0}",
                link.view().getJsonObject("position").encode());
        assertEquals("[]", link.view().getJsonArray("days").encode());

        report(anna, phone, 30, 13.4);
        assertEquals(unknown, link.view(), "being in a zone looks like no position");
    }

    @Test
    void aLiveLinkFollowsOwnDevicesAndLosesADeletedPosition() {
        var ben = GeofenceAccount.join(lake, "Ben");
        report(ben, ben.addDevice("Phone", true), 90, 10);
        report(ben, ben.addDevice("Tablet", true), 60, 11);
        report(ben, ben.addDevice("Child", false), 30, 12);
        ShareLink any = ShareLink.create(ben, "{'live':true}");
        ShareLink phone = ShareLink.create(ben, "{'live':true,'device':'phone'}");

        assertEquals(11, any.view().getJsonObject("position").getDouble("lon"));
        assertEquals(10, phone.view().getJsonObject("position").getDouble("lon"));
        assertEquals("device-not-own", problem(400, ben.send("POST", "/api/shares", "{'live':true,'device':'child'}")));
        assertEquals("device-unknown", problem(404, ben.send("POST", "/api/shares", "{'live':true,'device':'car'}")));

        String deletion =
                "{'corrections':[{'kind':'delete','start':'%s','end':'%s'}]}".formatted(now.minusSeconds(120), now);
        json(201, ben.send("POST", "/api/corrections", deletion));
        assertNull(any.view().getValue("position"));
    }

    @Test
    void aPasswordOpensOnlyItsOwnLinkAndCannotBeGuessedQuickly() {
        var cleo = GeofenceAccount.join(lake, "Cleo");
        ShareLink link = ShareLink.create(cleo, "{'live':true,'title':'Secret','password':'open sesame'}");
        ShareLink other = ShareLink.create(cleo, "{'live':true,'password':'open sesame'}");
        for (String path : List.of("", "/photos/a", "/map", "/map/9/1/1")) {
            assertEquals("share-password-needed", problem(401, link.get("/api/shared" + path)));
        }
        assertEquals("password-wrong", problem(403, unlock(link, "open")));
        assertNull(link.listed().getString("last_used"));

        String grant = json(200, unlock(link, "open sesame")).getString("grant");

        var http = new LakeHttp(lake);
        assertEquals(
                "Secret",
                json(200, http.send(link.request("/api/shared").header("Lake-Share-Grant", grant)))
                        .getString("title"));
        assertEquals(
                401,
                http.send(other.request("/api/shared").header("Lake-Share-Grant", grant))
                        .statusCode());
        assertEquals(
                List.of(403, 403, 403, 429),
                Stream.of("a", "b", "c", "open sesame")
                        .map(guess -> unlock(other, guess).statusCode())
                        .toList());
        link.revoke();
        assertEquals(
                404,
                http.send(link.request("/api/shared").header("Lake-Share-Grant", grant))
                        .statusCode());
    }
}
