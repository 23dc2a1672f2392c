package datapunk.lake.acceptance.payments;

import static datapunk.lake.acceptance.support.ApiAccount.list;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.model.kind.KindGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Importing payments changes nothing for a key without {@code money}, a share link or the family. */
class PaymentPrivacyIT {
    private static final List<String> PATHS = List.of(
            "/api/search?q=rent",
            "/api/search?q=hausverwaltunk",
            "/api/search?q=1234.56",
            "/api/search?q=payments+in+2024",
            "/api/search?from=2024-01-01",
            "/api/search?kind=payment",
            "/api/search?q=kind:money",
            "/api/search?q=where+was+I+on+28+March+2024",
            "/api/search/quotes?q=how+much+is+the+rent",
            "/api/search/status",
            "/api/answers/suggestions",
            "/api/people");
    private static final Map<String, String> TOOLS = Map.of(
            "get_day", "{'date':'2024-03-27','days':14}",
            "search", "{'from':'2024-01-01'}",
            "get_statistics", "{'periods':true}",
            "list_people", "{}");

    private static LakeUnderTest lake;
    private static ApiAccount user;
    private static ApiAccount key;
    private static ShareLink link;
    private static GeofenceAccount relative;
    private static Map<String, String> before;

    @BeforeAll
    static void fill(@TempDir Path folder) throws IOException {
        lake = PackageLake.newAccount();
        lake.load(Files.writeString(folder.resolve("diary.ics"), """
                BEGIN:VCALENDAR
                BEGIN:VEVENT
                UID:1
                DTSTART:20240402T170000Z
                SUMMARY:Talk about the rent
                END:VEVENT
                END:VCALENDAR
                """));
        user = new ApiAccount(lake, lake.key());
        key = user.createKey(Stream.of(KindGroup.values())
                .filter(group -> group != KindGroup.MONEY)
                .map(KindGroup::code)
                .toList());
        var owner = new GeofenceAccount(lake, lake.readAccountId(), lake.key());
        owner.report(
                owner.addDevice("Phone", true),
                List.of(GeofenceAccount.point(Instant.parse("2024-04-02T12:00:00Z"), 8.8, 53.1, 5)));
        link = ShareLink.create(owner, "{'from':'2024-03-28','to':'2024-04-08','photos':true}");
        relative = GeofenceAccount.join(lake, "Relative");
        List.of(owner, relative).forEach(one -> json(200, one.send("PUT", "/api/family", "{'sharing':true}")));
        lake.settle();
        before = readAll();
        lake.load(SmallStatements.writeStatements(folder));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static Map<String, String> readAll() {
        Map<String, String> all = new LinkedHashMap<>();
        PATHS.forEach(path -> all.put(path, key.send("GET", path, "").body()));
        TOOLS.forEach(
                (name, arguments) -> all.put(name, key.callTool(name, arguments).encode()));
        all.put("share link", link.view().encode());
        all.put("family", relative.get("/api/family").encode().replaceAll("\"ageSeconds\":\\d+", ""));
        return all;
    }

    @Test
    void theirResponsesStayTheSame() {
        assertEquals(8, user.get("/api/payments").getJsonArray("payments").size());
        assertTrue(before.getOrDefault("get_day", "").contains("Talk about the rent"));
        readAll().forEach((name, response) -> assertEquals(before.get(name), response, name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments", "export?kind=money", "events", "webhooks", "summary", "entry-days"})
    void theKeyIsRefusedWherePaymentsAre(String path) {
        assertEquals("api-key-forbidden", problem(403, key.send("GET", "/api/" + path, "")));
    }

    @Test
    void anIdOpensNothing() {
        String id = list(user.get("/api/payments?q=rent"), "payments", "id").getFirst();
        assertEquals("Rent", user.get("/api/search/record?id=" + id).getString("text"));
        assertEquals(404, key.send("GET", "/api/search/record?id=" + id, "").statusCode());
        assertTrue(key.callTool("get_record", "{'id':'" + id + "'}").getBoolean("isError"));
        assertEquals(401, link.get("/api/payments").statusCode());
        assertEquals(List.of(), list(relative.get("/api/payments"), "payments", "id"));
    }

    @Test
    void eventsForWebhooksHaveNoNamesOrAmounts() {
        String events = lake.database()
                .queryText("select string_agg(e::text, ' ') from event e where shard_key = " + lake.readAccountId());
        assertTrue(events.contains("import"), events);
        assertFalse(events.contains("Müller") || events.contains("1234.56"), events);
    }
}
