package datapunk.lake.acceptance.sharing;

import static datapunk.lake.acceptance.support.GeofenceAccount.point;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ServerAtNoon;
import datapunk.lake.app.client.AccountClient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Who sees whose position, with two processes on one database. */
@ExtendWith(ServerAtNoon.class)
@Tag("integrity")
class FamilyIT {
    private static LakeUnderTest lake;
    private static LakeUnderTest second;

    @BeforeAll
    static void start(@TempDir Path folder) {
        lake = LakeUnderTest.fresh(folder.resolve("one"));
        second = LakeUnderTest.over(lake.database(), folder.resolve("two"));
    }

    @AfterAll
    static void stop() {
        second.close();
        lake.close();
    }

    private static void share(GeofenceAccount account, String body) {
        json(200, account.send("PUT", "/api/family", body));
    }

    private static void report(GeofenceAccount account, String key, Instant time, double lon) {
        account.report(key, List.of(point(time, lon, 52.5, 12)));
        account.get("/api/geofences"); // waits for compaction
    }

    /** What the other process shows one account of another. */
    private static Optional<JsonObject> find(GeofenceAccount viewer, GeofenceAccount member) {
        return new GeofenceAccount(second, viewer.id(), viewer.token())
                .get("/api/family").getJsonArray("members").stream()
                        .map(JsonObject.class::cast)
                        .filter(found -> found.getInteger("account") == member.id())
                        .findAny();
    }

    private static JsonObject findPosition(GeofenceAccount viewer, GeofenceAccount member) {
        return find(viewer, member).orElseThrow().getJsonObject("position");
    }

    @Test
    void onlyMembersWhoBothShareSeeEachOther() {
        var anna = GeofenceAccount.join(lake, "Anna");
        var ben = GeofenceAccount.join(lake, "Ben");
        Instant time = Instant.now().minusSeconds(120).truncatedTo(ChronoUnit.SECONDS);
        report(anna, anna.addDevice("Phone", true), time, 13.4);
        share(anna, "{'sharing':true}");
        assertEquals(
                "{\"sharing\":false,\"device\":null,\"members\":[]}",
                ben.get("/api/family").encode());
        assertEquals(Optional.empty(), find(new GeofenceAccount(lake, 1, lake.token()), anna));
        assertEquals(Optional.empty(), find(anna, ben));

        share(ben, "{'sharing':true}");
        JsonObject seen = find(ben, anna).orElseThrow();
        assertTrue((Integer) seen.getJsonObject("position").remove("ageSeconds") >= 120);
        assertEquals("""
                {"account":%d,"name":"Anna","self":false,\
                "position":{"lon":13.4,"lat":52.5,"accuracy":12.0,"time":"%s"},"battery":80.0,\
                "displayName":null,"town":"Berlin","countryCode":"DE"}""".formatted(anna.id(), time), seen.encode());
        assertNull(findPosition(anna, ben));

        share(anna, "{'sharing':false}");
        assertEquals(Optional.empty(), find(ben, anna));
        share(anna, "{'sharing':true}");
        json(200, new MemberLake(lake).post("/api/accounts/" + anna.id() + "/disable", ""));
        assertEquals(Optional.empty(), find(ben, anna));
    }

    @Test
    void aDisplayNameNeverReplacesTheSignInName() {
        var finn = GeofenceAccount.join(lake, "Finn");
        share(finn, "{'sharing':true}");
        json(200, finn.send("PUT", "/api/display-name", "{'displayName':' owner '}"));
        assertEquals(
                "account-name-invalid", problem(400, finn.send("PUT", "/api/display-name", "{'displayName':'a\\nb'}")));
        assertEquals("body-malformed", problem(400, finn.send("PUT", "/api/display-name", "{}")));

        var accounts = new AccountClient(lake.client);
        for (JsonObject seen : List.of(
                find(finn, finn).orElseThrow(),
                finn.get("/api/session").getJsonObject("account"),
                accounts.find(finn.id()).orElseThrow())) {
            assertEquals(List.of("Finn", "owner"), List.of(seen.getString("name"), seen.getString("displayName")));
        }
        assertEquals(1, accounts.resolveId("owner"));

        json(200, finn.send("PUT", "/api/display-name", "{'displayName':''}"));
        assertNull(find(finn, finn).orElseThrow().getString("displayName"));
    }

    @Test
    void deletingTheLastDailyLogDoesNotUncoverTheDayBefore() {
        var dana = GeofenceAccount.join(lake, "Dana");
        String phone = dana.addDevice("Phone", true);
        report(dana, phone, Instant.now().minus(Duration.ofHours(20)), 10);
        lake.database().execute("""
                with moved as (update journal set day = day - 1, id = gen_random_uuid() where shard_key = %d returning *)
                update support s set reading_id = moved.id from moved where s.shard_key = moved.shard_key
                """.formatted(dana.id()));
        report(dana, phone, Instant.now().minusSeconds(60), 11);
        share(dana, "{'sharing':true}");
        String today = lake.database().queryText("select max(day) from journal where shard_key = " + dana.id());
        json(200, dana.send("DELETE", "/api/live/devices/phone/journals/" + today, ""));
        assertNull(findPosition(dana, dana));
        report(dana, phone, Instant.now().plusSeconds(5), 12);
        assertEquals(12, findPosition(dana, dana).getDouble("lon"));
    }

    @Test
    void aPositionIsSharedAfterTheClockWasSetBack() {
        var emil = GeofenceAccount.join(lake, "Emil");
        report(emil, emil.addDevice("Phone", true), Instant.now(), 10);
        share(emil, "{'sharing':true}");
        lake.database().execute("update journal set newest = newest + 7200000 where shard_key = " + emil.id());
        assertNotNull(findPosition(emil, emil));
    }

    @Test
    void thePositionIsOfAnOwnDeviceAndNeverFromTheHistory() {
        var cleo = GeofenceAccount.join(lake, "Cleo");
        Instant now = Instant.now();
        String phone = cleo.addDevice("Phone", true);
        report(cleo, phone, now.minus(Duration.ofHours(3)), 10);
        report(cleo, phone, now.minus(Duration.ofHours(1)), 11);
        report(cleo, cleo.addDevice("Tablet", true), now.minusSeconds(60), 12);
        report(cleo, cleo.addDevice("Dog", false), now, 13);
        share(cleo, "{'sharing':true}");
        assertEquals(12, findPosition(cleo, cleo).getDouble("lon"));
        assertEquals(
                "device-not-own", problem(400, cleo.send("PUT", "/api/family", "{'sharing':true,'device':'dog'}")));
        assertEquals(
                "device-unknown", problem(404, cleo.send("PUT", "/api/family", "{'sharing':true,'device':'cat'}")));
        assertEquals(
                "body-malformed", problem(400, cleo.send("PUT", "/api/family", "{'sharing':true,'devise':'phone'}")));

        share(cleo, "{'sharing':true,'device':'phone'}");
        assertEquals(11, findPosition(cleo, cleo).getDouble("lon"));
        String deletion = "{'corrections':[{'kind':'delete','start':'%s','end':'%s'}]}"
                .formatted(
                        now.minusSeconds(7200).truncatedTo(ChronoUnit.SECONDS),
                        now.minusSeconds(1800).truncatedTo(ChronoUnit.SECONDS));
        assertEquals(2, cleo.send("POST", "/api/corrections", deletion).statusCode() / 100);
        assertNull(findPosition(cleo, cleo));

        share(cleo, "{'sharing':true,'device':'tablet'}");
        assertEquals(12, findPosition(cleo, cleo).getDouble("lon"));
        lake.database().execute("update journal set last = last - 25 * 3600000 where shard_key = " + cleo.id());
        assertNull(findPosition(cleo, cleo));
    }
}
