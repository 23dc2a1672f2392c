package datapunk.lake.acceptance.backup;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.AuthenticatorApp;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.MemberLake.Member;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A member who revokes one credential of each kind after a backup, and removes in every way. Removed texts have "vex". */
final class LaterChanges {
    private static final String OLD_PASSWORD = "a password that leaks";
    private static final String NEW_PASSWORD = "a password that is safe";
    private static final UUID ROW = UUID.randomUUID();

    /** What a restore lists. */
    static final List<String> DELETIONS = List.of(
            "3 emails",
            "1 conversation",
            "1 email, hidden",
            "1 conversation, hidden",
            "1 note",
            "the locations from 2020-09-13T12:00:00Z to 2020-09-13T13:00:00Z",
            "removed kinds: contacts",
            "1 import, undone",
            "the device Vexcar with its data",
            "1 day of the device Watch",
            "the whole account");

    private final Path folder;
    private final Member ben;
    private final Member disabled;
    private final Member deleted;
    private final Member reset;
    private final Map<String, String> keys = new HashMap<>();
    private final List<Object> recoveryCodes;
    private final String undoneImport;
    private final List<String> hidden = new ArrayList<>();
    private String newToken = "";

    /** Adds what the backup is to have. */
    LaterChanges(LakeUnderTest lake, Path folder) throws IOException {
        this.folder = folder;
        var members = new MemberLake(lake);
        ben = members.join("Ben");
        disabled = members.join("Cleo");
        deleted = members.join("Dora");
        reset = members.join("Emil");
        json(200, members.setPassword(ben.token(), OLD_PASSWORD));
        var app = new AuthenticatorApp(
                send(lake, "POST /api/second-factor/setup", "").getString("secret"));
        recoveryCodes = send(lake, "POST /api/second-factor/enable", confirm(OLD_PASSWORD, app.readCode()))
                .getJsonArray("recoveryCodes")
                .stream()
                .toList();
        addGrants(lake.database());
        long second = 1_600_000_000;
        for (String name : List.of("Phone", "Vexcar", "Watch", "Tablet")) {
            keys.put(
                    name,
                    send(lake, "POST /api/live/devices", "{'name':'" + name + "','app':'owntracks'}")
                            .getString("key"));
            assertEquals(200, sendPoint(lake, name, second));
            second += 86_400;
        }
        upload(lake, "mail.mbox", createMailbox("vexsingle", "vexselected", "vexhidden", "remaining"));
        upload(lake, "WhatsApp Chat with Vexuwe.txt", "12/03/2024, 10:00 - Vexuwe: Hello\n");
        upload(lake, "WhatsApp Chat with Vexolga.txt", "13/03/2024, 10:00 - Vexolga: Hello\n");
        upload(lake, "cards.vcf", "BEGIN:VCARD\nVERSION:3.0\nFN:Vexcard\nEND:VCARD\n");
        undoneImport = upload(lake, "undone.mbox", createMailbox("vexundone"));
        writeNote(lake, "vexnote");
    }

    /** Only the administrator may reach this machine, and no provider of identities runs here. */
    private void addGrants(TestDatabase database) {
        database.execute("""
                insert into oidc_identity (shard_key, id, lookup_hash, issuer, subject, label)
                values (%1$d, '%2$s', 'a', 'https://id.test', 'b', 'c');
                insert into webhook (shard_key, id, url, secret, types, devices, box, mark, failures, due)
                values (%1$d, '%2$s', 'https://hook.test', 'whsec_c2VjcmV0', '{}', '{}', '{}', 0, 1, now() + interval '1 day');
                insert into connection (shard_key, id, kind, name, address, user_name, allow_unencrypted, certificate,
                                        folders, secret, key_id, due)
                values (%1$d, '%2$s', 'ICS', 'Club', 'https://club.test', '', false, '', '{}', 'unreadable', 'lost', null)
                """.formatted(ben.id(), ROW));
    }

    private static String createMailbox(String... subjects) {
        var mailbox = new StringBuilder();
        for (String subject : subjects) {
            mailbox.append("From a@example.org Tue Apr  2 09:00:00 2019\n" + MediaLake.mail(subject, "Text") + "\n\n");
        }
        return mailbox.toString();
    }

    private static String confirm(String password, Object code) {
        return "{'password':'" + password + "','code':'" + code + "'}";
    }

    private JsonObject send(LakeUnderTest lake, String line, String body) {
        String[] words = line.split(" ", 2);
        var response = new ApiAccount(lake, ben.token()).send(words[0], words[1], body);
        assertEquals(2, response.statusCode() / 100, () -> line + ": " + response.body());
        return response.body().startsWith("{") ? new JsonObject(response.body()) : new JsonObject();
    }

    private int sendPoint(LakeUnderTest lake, String device, long second) {
        return new ApiAccount(lake, keys.getOrDefault(device, ""))
                .send("POST", "/in", "{'_type':'location','tst':%d,'lon':13.4,'lat':52.5}".formatted(second))
                .statusCode();
    }

    private String upload(LakeUnderTest lake, String name, String content) throws IOException {
        String administrator = lake.key();
        lake.switchTo(ben.token());
        String id = new LakeHttp(lake)
                .upload(new Upload(Files.writeString(folder.resolve(name), content)))
                .getString("id");
        lake.switchTo(administrator);
        return id;
    }

    private void writeNote(LakeUnderTest lake, String text) {
        send(
                lake,
                "POST /api/corrections",
                "{'corrections':[{'kind':'set-note','subject':'day','date':'2020-09-13','text':'" + text + "'}]}");
    }

    private String find(LakeUnderTest lake, String path, String list) {
        return Await.value(
                path + " has a result",
                () -> ApiAccount.list(send(lake, "GET " + path, ""), list, "id").stream()
                        .findFirst());
    }

    /** Revokes and deletes. One deleted email comes after the backup. */
    void make(LakeUnderTest lake) throws IOException {
        var members = new MemberLake(lake);
        json(200, members.setPassword(ben.token(), NEW_PASSWORD));
        assertEquals(2, signIn(lake, NEW_PASSWORD, 0) / 100);
        json(200, members.post("/api/accounts/" + disabled.id() + "/disable", ""));
        assertEquals(
                2,
                members.post("/api/accounts/" + deleted.id() + "/delete", "{\"name\":\"Dora\"}")
                                .statusCode()
                        / 100);
        JsonObject invited = json(200, members.post("/api/accounts/" + reset.id() + "/reset", ""));
        newToken = json(200, members.signIn(MemberLake.code(invited))).getString("token");
        keys.put(
                "New tablet",
                send(lake, "POST /api/live/devices/tablet/key", "{}").getString("key"));
        for (String path : List.of("oidc/identities/", "webhooks/")) {
            send(lake, "DELETE /api/" + path + ROW, "");
        }
        send(lake, "DELETE /api/connections/" + ROW + "?data=keep", "");
        send(lake, "DELETE /api/live/devices/phone/key", "");

        upload(lake, "later.mbox", createMailbox("vexlater", "afterwards"));
        for (String path : List.of("/api/search?mode=words&q=vexsingle", "/api/search?mode=words&q=vexlater")) {
            send(lake, "POST /api/items/delete", "{'ids':['" + find(lake, path, "results") + "']}");
        }
        send(lake, "POST /api/items/delete", "{'ids':['" + find(lake, "/api/chats", "conversations") + "']}");
        hidden.add(find(lake, "/api/chats", "conversations"));
        hidden.add(find(lake, "/api/search?mode=words&q=vexhidden", "results"));
        List<String> shownAgain = List.of(find(lake, "/api/search?mode=words&q=remaining", "results"));
        send(lake, "POST /api/items/hide", JsonObject.of("ids", hidden).encode());
        send(lake, "POST /api/items/hide", JsonObject.of("ids", shownAgain).encode());
        send(lake, "POST /api/items/restore", JsonObject.of("ids", shownAgain).encode());
        String selected = find(lake, "/api/search?mode=words&q=vexselected", "results");
        String selection = "/api/selections/"
                + send(lake, "POST /api/selections", "{'ids':['" + selected + "']}")
                        .getString("id");
        send(lake, "POST " + selection + "/delete", "{}");
        Await.until(
                "the selection is deleted",
                () -> send(lake, "GET " + selection, "").getString("status").equals("done"));
        writeNote(lake, "");
        send(
                lake,
                "POST /api/corrections",
                "{'corrections':[{'kind':'delete','start':'2020-09-13T12:00:00Z','end':'2020-09-13T13:00:00Z'}]}");
        send(lake, "DELETE /api/kinds/contacts", "");
        send(lake, "DELETE /api/imports/" + undoneImport, "");
        send(lake, "DELETE /api/live/devices/vexcar?forget=true", "");
        String journals = "/api/live/devices/watch/journals";
        send(
                lake,
                "DELETE " + journals + "/"
                        + ApiAccount.list(send(lake, "GET " + journals, ""), "journals", "day")
                                .getFirst(),
                "");
    }

    private int signIn(LakeUnderTest lake, String password, int recoveryCode) {
        String body = "{'name':'Ben',"
                + confirm(password, recoveryCodes.get(recoveryCode)).substring(1);
        return new ApiAccount(lake, "")
                .send("POST", "/api/session/password", body)
                .statusCode();
    }

    /** Checks a lake that was restored from the backup. */
    void assertHeld(LakeUnderTest lake) throws IOException {
        assertEquals(List.of(), ApiAccount.list(send(lake, "GET /api/people?q=vexcard", ""), "people", "id"));
        upload(lake, "again.mbox", createMailbox("vexlater", "again"));
        var owner = new ApiAccount(lake, ben.token());
        String data = owner.send("GET", "/api/export?kind=items", "").body()
                + owner.get("/api/corrections")
                + owner.get("/api/live/devices");
        assertTrue(data.contains("remaining") && data.contains("again"), data);
        assertFalse(data.contains("vex") || data.contains("Vex"), data);
        send(lake, "POST /api/items/restore", JsonObject.of("ids", hidden).encode());
        String shown = owner.send("GET", "/api/export?kind=items", "").body();
        assertTrue(shown.contains("vexhidden") && shown.contains("Vexuwe"), shown);
        assertEquals(1, owner.get("/api/summary").getInteger("fixes"), "that of the tablet");
        assertEquals(
                "0", lake.database().queryText("select count(*) from account where name = 'Dora' and deleted is null"));

        var members = new MemberLake(lake);
        assertEquals("Emil", members.identify(newToken));
        for (Member member : List.of(disabled, deleted, reset)) {
            assertEquals(
                    4, members.send(member.token(), "GET", "/api/session", "").statusCode() / 100);
        }
        assertEquals(
                List.of(4, 4, 2),
                List.of(
                        signIn(lake, OLD_PASSWORD, 1) / 100,
                        signIn(lake, NEW_PASSWORD, 0) / 100,
                        signIn(lake, NEW_PASSWORD, 1) / 100));
        assertEquals(
                List.of(401, 401, 401, 200, 200),
                List.of("Phone", "Vexcar", "Tablet", "New tablet", "Watch").stream()
                        .map(device -> sendPoint(lake, device, 1_700_000_000))
                        .toList());
        for (String path : List.of("oidc/identities", "webhooks", "connections")) {
            assertFalse(owner.get("/api/" + path).encode().contains(ROW.toString()), path);
        }
    }
}
