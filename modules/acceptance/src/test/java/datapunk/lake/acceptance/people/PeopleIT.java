package datapunk.lake.acceptance.people;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.EmbeddedCommand;
import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.sample.picture.Landscape;
import datapunk.lake.sample.picture.Scenery;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One person across sources, through the API, the command line and MCP. Each test has its own account. */
class PeopleIT {
    private static final String IDA = "Ida Brandt";
    private static final String NICKNAME = "whatsapp:Bee / Work";
    private static final String CARDS = """
            BEGIN:VCARD
            VERSION:3.0
            FN:Ida Brandt
            EMAIL:ida@example.org
            TEL:+49 171 5550123
            END:VCARD
            BEGIN:VCARD
            VERSION:3.0
            FN:Ida Lund
            EMAIL:lund@example.org
            END:VCARD
            """;
    private static final String EMAIL = """
            From %1$s Mon Jan 01 10:00:00 2018
            From: %1$s
            To: sam@example.org
            Date: 15 Jan %2$d 10:00:00 +0000
            Message-ID: <%2$d@example.org>
            Subject: News of %2$d

            Hello.

            """;
    private static final String GROUP = """
            20/03/2022, 09:15 - Ida Brandt: Who is coming?
            20/03/2022, 09:16 - Bee / Work: I am.
            20/03/2022, 09:17 - Tom Falk: So am I.
            """;

    private static final String SIDECAR = """
            {"title": "a.png", "photoTakenTime": {"timestamp": "1620900000"}, "people": [{"name": "Ida Brandt"}]}
            """;

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static LakeHttp http;
    private String importId;
    private String ida;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void fill() throws IOException {
        lake.switchToNewAccount();
        importId = upload(
                write("contacts.vcf", CARDS),
                write(
                        "mail.mbox",
                        EMAIL.formatted("ida@example.org", 2018)
                                + EMAIL.formatted("ib@work.example", 2019)
                                + EMAIL.formatted("lund@example.org", 2017)),
                write(
                        "sms.xml",
                        "<smses><sms address=\"01715550123\" date=\"1590000000000\" type=\"2\" body=\"Late\"/></smses>"),
                write(
                        "WhatsApp Chat with Ida Brandt.txt",
                        "20/03/2021, 09:15 - Ida Brandt: Tea?\n20/03/2021, 09:16 - Sam: Yes.\n"),
                write("WhatsApp Chat with Choir.txt", GROUP));
        ida = http.json("/api/people/Ida%20Brandt/aliases").getString("id");
    }

    private static LakeHttp.Upload write(String name, String text) throws IOException {
        return new LakeHttp.Upload(Files.writeString(folder.resolve(name), text));
    }

    private static String upload(LakeHttp.Upload... files) throws IOException {
        String id = http.upload(files).getString("id");
        lake.settle();
        return id;
    }

    private static String run(int code, String... words) {
        String account = "--account="
                + http.json("/api/session").getJsonObject("account").getInteger("id");
        CommandResult result = EmbeddedCommand.run(
                Map.of("LAKE_DATA", folder.resolve("data").toString()),
                Stream.concat(Stream.of(words), Stream.of(account)).toArray(String[]::new));
        assertEquals(code, result.code(), result::toString);
        return code == 0 ? result.out() : result.err();
    }

    private static void assertContains(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> part + " is missing: " + text));
    }

    private static List<String> list(String path, String list, String field) {
        return column(http.json(path), list, field);
    }

    private static List<String> column(JsonObject response, String list, String field) {
        return EditClient.objects(response.getJsonArray(list))
                .map(row -> row.getString(field))
                .toList();
    }

    private static List<String> listLinkedAliases() {
        return new EditClient(lake.client)
                .all("corrections").stream()
                        .map(edit -> edit.getJsonObject("correction").getString("other"))
                        .sorted()
                        .toList();
    }

    private static void link(String person, String other) {
        new EditClient(lake.client).add(JsonObject.of("kind", "link-person", "person", person, "other", other));
    }

    private static void changeItem(String action, String id) {
        MemberLake.json(200, http.post("/api/items/" + action, JsonObject.of("ids", List.of(id))));
        lake.settle();
    }

    private static GeofenceAccount createKey(String... kinds) {
        var created = http.post("/api/keys", JsonObject.of("name", kinds[0], "kinds", List.of(kinds)));
        return new GeofenceAccount(lake, 0, MemberLake.json(201, created).getString("key"));
    }

    private static JsonObject callTool(GeofenceAccount key, String tool, String arguments) {
        String call = "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':%s}}"
                .formatted(tool, arguments);
        JsonObject result = MemberLake.json(200, key.send("POST", "/mcp", call)).getJsonObject("result");
        assertFalse(result.getBoolean("isError"), result::encode);
        return result.getJsonObject("structuredContent");
    }

    private void assertCounts(int records, int conversations, int threads) {
        String filter = "?person=" + ida;
        assertEquals(
                List.of(records, records, conversations, threads),
                List.of(
                        http.json("/api/people/" + ida + "/history").getInteger("records"),
                        http.json("/api/search" + filter).getInteger("total"),
                        http.json("/api/chats" + filter).getInteger("total"),
                        http.json("/api/mail/threads" + filter)
                                .getJsonArray("threads")
                                .size()));
    }

    @Test
    void theOwnBirthdayIsAnEditThatOnlyKeysForContactsRead() {
        String path = "/api/people/me/history";
        new EditClient(lake.client).add(JsonObject.of("kind", "set-birthday", "birthday", "1988-02-29"));

        assertEquals("1988-02-29", http.json(path).getString("birthday"));
        assertContains(createKey("contacts").send("GET", path, "").body(), "1988-02-29");
        assertFalse(
                MemberLake.json(200, createKey("mail").send("GET", path, "")).containsKey("birthday"));

        run(0, "edit", "undo", list("/api/corrections", "corrections", "id").getFirst());
        assertFalse(http.json(path).containsKey("birthday"));
    }

    @Test
    void commandsChangeWhatAllRoutesFind() {
        assertCounts(5, 3, 1);
        assertEquals(
                1, http.json("/api/people/whatsapp%3ABee%20%2F%20Work/history").getInteger("records"));
        assertContains(
                run(0, "people", "ida", "--sort=recent", "--limit=1", "--zone=UTC"), IDA, "2022-03-20", "--offset 1");
        assertContains(
                run(0, "people", "show", IDA, "--zone=UTC"), "First contact: 2018-01-15", "matched by name", "Tea?");
        assertContains(run(0, "search", "--person", ida), "5 results");
        assertContains(run(1, "people", "show", "Ida"), "2 people match");
        assertContains(run(1, "people", "link", IDA, "ib@wrok.example"), "ib@wrok.example", "not found");
        assertContains(run(1, "people", "link", IDA, "telegram:Tom Falk"), "Did you mean whatsapp:Tom Falk?");

        assertContains(run(0, "people", "unlink", IDA, "whatsapp:" + IDA), "edit undo");
        run(0, "people", "unlink", IDA, "ida@example.org");
        assertCounts(1, 1, 0);
        JsonObject merged = new JsonObject(run(0, "people", "merge", IDA, "Ida Lund", "--json"));
        assertCounts(2, 1, 1);
        new EditClient(lake.client).undo(merged.getJsonArray("ids").getString(0));
        assertCounts(1, 1, 0);
        run(0, "people", "me", "sam@example.org");
        assertContains(run(0, "people", "me"), "sam@example.org", "whatsapp:Sam");
        assertContains(run(0, "edit", "list"), "person me, other sam@example.org");
    }

    @Test
    void thePageTheCommandTheApiAndMcpMeanTheSamePerson() throws IOException {
        Path photo = Files.write(folder.resolve("a.png"), Landscape.png(1_620_900_000, 7.9, Scenery.MOUNTAINS, 0));
        upload(new LakeHttp.Upload(photo), write("a.png.json", SIDECAR));
        GeofenceAccount key = createKey("chats", "mail", "contacts", "photos");
        JsonObject page = http.json("/api/search?sort=newest&quotes=false&zone=UTC&person=" + ida);
        assertEquals(List.of("chat", "media", "chat", "chat", "chat", "message"), column(page, "results", "kind"));
        for (String person : List.of(ida, "ida@example.org", "01715550123", "photos:" + IDA)) {
            String encoded = URLEncoder.encode(person, StandardCharsets.UTF_8);
            for (JsonObject found : List.of(
                    new JsonObject(run(0, "search", "--sort=newest", "--json", "--person", person)),
                    key.get("/api/search?sort=newest&person=" + encoded),
                    callTool(key, "search", "{'sort':'newest','person':'" + person + "'}"))) {
                assertEquals(column(page, "results", "id"), column(found, "results", "id"), person);
            }
            assertEquals(3, http.json("/api/chats?person=" + encoded).getInteger("total"), person);
            assertEquals(List.of("News of 2018"), list("/api/mail/threads?person=" + encoded, "threads", "subject"));
        }
        for (JsonObject listed : List.of(
                http.json("/api/people?sort=recent&zone=UTC"),
                new JsonObject(run(0, "people", "--sort=recent", "--json")),
                key.get("/api/people?sort=recent"),
                callTool(key, "list_people", "{'sort':'recent'}"))) {
            JsonObject first = listed.getJsonArray("people").getJsonObject(0);
            assertEquals(List.of(ida, 6), List.of(first.getString("id"), first.getInteger("records")));
        }
    }

    @Test
    void aKeyLearnsNothingAboutOtherKinds() {
        run(0, "people", "link", IDA, NICKNAME);
        GeofenceAccount all = createKey("chats", "mail", "contacts");
        assertEquals(1, callTool(all, "list_people", "{'limit':1}").getInteger("next_offset"));
        JsonObject person = callTool(all, "get_person", "{'id':'Ida Brandt'}");
        assertEquals(6, person.getInteger("records"));
        assertEquals(
                6,
                callTool(all, "search", person.getJsonObject("search_arguments").encode())
                        .getInteger("total"));

        GeofenceAccount mail = createKey("mail", "contacts");
        for (JsonObject seen : List.of(
                mail.get("/api/people/" + ida + "/history"),
                mail.get("/api/people").getJsonArray("people").getJsonObject(0),
                callTool(mail, "get_person", "{'id':'Ida Brandt'}"),
                callTool(mail, "list_people", "{}").getJsonArray("people").getJsonObject(0))) {
            assertEquals(1, seen.getInteger("records"));
            assertEquals("2018-01-15T10:00:00Z", seen.getString("last"));
            assertFalse(seen.encode().matches(".*(whatsapp|chat|Bee|202\\d).*"), seen::encode);
        }
        assertEquals(
                404,
                mail.send("GET", "/api/people/whatsapp%3ABee%20%2F%20Work/aliases", "")
                        .statusCode());
        for (String path : List.of("people/" + ida, "chats", "corrections")) {
            assertEquals(403, mail.send("GET", "/api/" + path, "").statusCode(), path);
        }
        GeofenceAccount places = createKey("places", "documents");
        assertEquals(1, mail.get("/api/search?person=ida@example.org").getInteger("total"));
        assertEquals(
                0,
                createKey("photos", "chats")
                        .get("/api/search?person=ida@example.org")
                        .getInteger("total"));
        assertEquals(0, places.get("/api/people").getInteger("total"));
        assertEquals(
                404, places.send("GET", "/api/people/" + ida + "/history", "").statusCode());
        assertFalse(http.text("/api/export?kind=contacts").contains("Bee / Work"));
    }

    @Test
    void linksSurviveImportsAndAreDeletedWithTheirContactOrConversation() throws IOException, InterruptedException {
        link(ida, NICKNAME);
        link(ida, "ib@work.example");
        link(ida, "whatsapp:" + IDA);
        link("me", "sam@example.org");
        lake.awaitEnd(lake.client.reread(importId, false, List.of()));
        String newer = upload(
                write("contacts.vcf", CARDS.replace("TEL:", "NOTE:Sings alto\nTEL:")),
                write("WhatsApp Chat with Choir.txt", GROUP + "21/03/2022, 09:00 - Bee / Work: Thanks.\n"));
        assertCounts(8, 3, 2);
        lake.client.undo(newer);
        Path export = folder.resolve("export.zip");
        try (var client = HttpClient.newHttpClient()) {
            client.send(lake.request("/api/export").build(), BodyHandlers.ofFile(export));
        }
        lake.switchToNewAccount();
        upload(new LakeHttp.Upload(export));
        assertCounts(7, 3, 2);

        String choir = list("/api/chats?q=choir", "conversations", "id").getFirst();
        changeItem("hide", choir);
        assertCounts(5, 2, 2);
        assertEquals(4, listLinkedAliases().size());
        changeItem("delete", choir);
        changeItem("hide", ida);
        assertEquals(
                404, http.send(lake.request("/api/people/" + ida + "/history")).statusCode());
        assertEquals(List.of("ib@work.example", "sam@example.org", "whatsapp:" + IDA), listLinkedAliases());
        changeItem("delete", ida);
        assertEquals(List.of("sam@example.org"), listLinkedAliases());
        assertEquals(6, http.json("/api/search?kind=mail,chats").getInteger("total"));
    }
}
