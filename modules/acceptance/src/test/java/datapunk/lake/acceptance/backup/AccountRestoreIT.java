package datapunk.lake.acceptance.backup;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.RestorableMember.awaitHits;
import static datapunk.lake.acceptance.support.RestorableMember.checksums;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.AuditEntries;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.RestorableMember;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.backup.account.StoreTarget;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Migrations;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.store.transfer.AccountReader;
import datapunk.lake.store.transfer.AccountWriter;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores one member from a backup, by the commands that people use. */
@Tag("integrity")
@Tag("smoke")
class AccountRestoreIT {
    private static final String POINT = "{\"_type\": \"location\", \"tst\": 1700000000, \"lon\": 13.4, \"lat\": 52.5}";
    /** The rows of other accounts, apart from the entry that a restore adds to the administrator's audit log. */
    private static final String OTHERS = "shard_key <> 2 and r::text !~ ',backup-restored,command-line,.*,2,1.$'";

    @TempDir
    Path folder;

    private final TestDatabase database = LakeUnderTest.newDatabase();
    private Path data;
    private LakeUnderTest lake;
    private MemberLake members;
    private LakeProgram program;
    private boolean running;

    @BeforeEach
    void create() {
        data = folder.resolve("data");
        lake = LakeUnderTest.with(database, TestServers.redisUrl(), data);
        running = true;
        members = new MemberLake(lake);
        program = program(data, database);
    }

    @AfterEach
    void close() {
        program.close();
        stop();
    }

    private static LakeProgram program(Path data, TestDatabase database) {
        return new LakeProgram(data, database.url()).withVariable("LAKE_REDIS_URL", TestServers.redisUrl());
    }

    private void stop() {
        if (running) {
            running = false;
            lake.close();
        }
    }

    private void start() {
        lake.start();
        running = true;
    }

    private static CommandResult succeed(CommandResult result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }

    private static void assertRefused(String text, CommandResult result) {
        assertTrue(result.code() != 0 && result.err().contains(text), result::toString);
    }

    private String backUp() {
        return succeed(program.run("backup", "--json", folder.resolve("usb").toString()))
                .json()
                .getString("folder");
    }

    private JsonObject add(String token, String path, String body) {
        return json(201, members.send(token, "POST", path, body));
    }

    private JsonObject addKey(String token, String name) {
        return add(token, "/api/keys", "{\"name\": \"" + name + "\", \"kinds\": [\"mail\"]}");
    }

    private JsonObject addPhone(String token, String name) {
        return add(token, "/api/live/devices", "{\"name\": \"" + name + "\", \"app\": \"owntracks\"}");
    }

    private int useKey(JsonObject key) {
        return members.send(key.getString("key"), "GET", "/api/search/status", "")
                .statusCode();
    }

    private int useLink(JsonObject link) {
        return members.send(link.getString("token"), "GET", "/api/shared", "").statusCode();
    }

    private int usePhone(JsonObject phone) {
        return members.send(phone.getString("key"), "POST", "/in", POINT).statusCode();
    }

    private List<String> originals(int account) {
        String[] names = data.resolve("uploads/" + account).toFile().list();
        return names == null ? List.of() : Stream.of(names).sorted().toList();
    }

    private void assertNoScratch() {
        assertTrue(Files.notExists(data.resolve("postgres/restored")));
        assertTrue(Files.notExists(data.resolve("restoring")));
    }

    @Test
    void aMemberGetsTheDataOfTheBackupAndKeepsThePresentAccess() throws Exception {
        var anna = new RestorableMember(lake, "Anna", folder);
        var ben = new RestorableMember(lake, "Ben", folder);
        String oldToken = anna.member.token();
        JsonObject oldKey = addKey(oldToken, "Old");
        JsonObject oldLink = add(oldToken, "/api/shares", "{\"live\": true}");
        json(200, members.setPassword(oldToken, "a stolen password"));
        JsonObject stolenPhone = addPhone(oldToken, "Stolen");
        JsonObject keptPhone = addPhone(oldToken, "Kept");
        List<String> files = originals(2);
        json(200, members.send(oldToken, "PUT", "/api/family", "{\"sharing\": true}"));
        String backup = backUp();

        json(200, members.send(oldToken, "PUT", "/api/family", "{\"sharing\": false}"));
        members.send(oldToken, "DELETE", "/api/live/devices/stolen", "");
        String token = json(200, members.signIn(MemberLake.code(json(200, members.post("/api/accounts/2/reset", "")))))
                .getString("token");
        JsonObject newKey = addKey(token, "New");
        JsonObject newLink = add(token, "/api/shares", "{\"live\": true}");
        add(token, "/api/privacy-zones", "{\"name\": \"New\", \"lon\": 1, \"lat\": 2}");
        JsonObject newPhone = addPhone(token, "New");
        lake.switchTo(token);
        lake.client.undo(anna.importId);
        Path later = Files.write(folder.resolve("later.mbox"), MediaLake.mailbox(MediaLake.mail("Later", "xylophone")));
        new LakeHttp(lake).upload(new Upload(later));
        awaitHits(lake, "xylophone", 1);
        assertEquals(0, lake.client.summary().getLong("fixes"), "which is now cached");
        assertRefused("./lake stop", program.run("restore", backup, "--account", "Anna"));
        stop();
        Map<String, String> others = checksums(database, OTHERS);

        JsonObject restored = succeed(program.run("restore", backup, "--account", "anna", "--json", "--undo-deletions"))
                .json();

        assertEquals(others, checksums(database, OTHERS));
        assertEquals(JsonObject.of("id", 2, "name", "Anna"), restored.getJsonObject("account"));
        assertEquals(RestorableMember.POINTS, restored.getLong("points"));
        assertEquals(0, restored.getLong("missingFiles"));
        assertTrue(Files.readString(Path.of(restored.getString("previous"), "files.jsonl"))
                .contains("2/" + new Sha256().add(later).hex()));
        assertNoScratch();
        start();
        assertEquals(
                false, json(200, members.send(token, "GET", "/api/family", "")).getBoolean("sharing"));
        lake.switchTo(token);
        anna.assertIntact(lake);
        awaitHits(lake, "xylophone", 0);
        Await.until("the later upload is deleted", () -> originals(2).equals(files));
        assertEquals("token-unknown", members.identify(oldToken));
        assertEquals(401, members.signIn("Anna", "a stolen password").statusCode());
        assertEquals(
                List.of(
                        "account-reset by administrator",
                        "account-invited by administrator",
                        "backup-restored by command-line"),
                AuditEntries.read(members, token, "administration").subList(1, 4));
        assertEquals(
                "backup-created backup-restored",
                database.queryText(
                        "select string_agg(action, ' ' order by at) from audit_entry where shard_key = 1 and action like 'backup-%'"));
        assertEquals("token-unknown", members.identify(anna.member.session()));
        assertEquals(List.of(401, 200), List.of(useKey(oldKey), useKey(newKey)));
        assertEquals(List.of(404, 200), List.of(useLink(oldLink), useLink(newLink)));
        assertTrue(members.send(token, "GET", "/api/privacy-zones", "").body().contains("New"));
        assertEquals(List.of(401, 200, 200), List.of(usePhone(stolenPhone), usePhone(keptPhone), usePhone(newPhone)));
        lake.switchTo(ben.member.session());
        ben.assertIntact(lake);
    }

    @Test
    @Tag("slow")
    void aMembersDeletionsHoldAndTheBackupMadeBeforeARestoreUndoesIt() throws Exception {
        var anna = new RestorableMember(lake, "Anna", folder);
        String backup = backUp();
        var http = new LakeHttp(lake);
        String email = http.json("/api/search?q=zeppelinAnna")
                .getJsonArray("results")
                .getJsonObject(0)
                .getString("id");
        json(200, http.post("/api/items/delete", JsonObject.of("ids", List.of(email), "originals", "keep")));
        new LakeHttp(lake).upload(new Upload(Takeout.file(folder.resolve("more.json"), Takeout.records(300, 310))));
        List<String> files = originals(2);
        stop();
        String previous = succeed(program.run("restore", backup, "--account", "2", "--json"))
                .json()
                .getString("previous");
        start();
        lake.switchTo(anna.member.token());
        assertFalse(http.text("/api/export?kind=items").contains("zeppelinAnna"));
        Await.until("the later upload is deleted", () -> originals(2).size() < files.size());
        lake.settle();
        assertTrue(
                originals(2)
                        .contains(new Sha256().add(folder.resolve("Anna.mbox")).hex()),
                "as the user chose");
        stop();

        succeed(program.run("restore", previous, "--account", "Anna"));

        start();
        lake.switchTo(anna.member.token());
        assertEquals(310, lake.client.summary().getLong("fixes"));
        assertTrue(originals(2)
                .contains(new Sha256().add(folder.resolve("more.json")).hex()));
    }

    @Test
    @Tag("slow")
    void aDeletedMemberReturnsWithoutCredentials() throws Exception {
        var anna = new RestorableMember(lake, "Anna", folder);
        JsonObject key = addKey(anna.member.token(), "Assistant");
        JsonObject phone = addPhone(anna.member.token(), "Phone");
        json(200, members.setPassword(anna.member.token(), "a stolen password"));
        json(200, members.send(anna.member.token(), "POST", "/api/second-factor/setup", ""));
        stop();
        database.execute(
                "insert into oidc_identity (shard_key, lookup_hash, issuer, subject, label) values (2, '', '', '', '')");
        database.execute("insert into webhook (shard_key, id, url, secret, types, devices, box, mark, due)"
                + " values (2, gen_random_uuid(), '', '', '{}', '{}', '{}', 0, 'infinity')");
        String backup = backUp();
        start();
        succeed(program.run("accounts", "delete", "Anna", "--yes"));
        assertEquals(List.of(), originals(2));
        members.join("anna");
        stop();
        Map<String, String> before = checksums(database, "true");
        Map<String, String> others = checksums(database, OTHERS);
        assertRefused("--as NAME", program.run("restore", backup, "--account", "Anna"));
        assertEquals(before, checksums(database, "true"));

        JsonObject restored = succeed(program.run("restore", backup, "--account", "Anna", "--as", "Anna B", "--json"))
                .json();

        assertNull(restored.getString("previous"));
        assertEquals(others, checksums(database, OTHERS));
        for (String table : List.of("webhook", "account_password", "oidc_identity", "second_factor")) {
            assertEquals("0", database.queryText("select count(*) from " + table), table);
        }
        start();
        assertEquals("token-unknown", members.identify(anna.member.token()));
        assertEquals("token-unknown", members.identify(anna.member.session()));
        assertEquals(List.of(401, 401), List.of(useKey(key), usePhone(phone)));
        assertEquals("Anna B", members.listed(2).getString("name"));
        lake.switchTo(acceptInvitation());
        anna.assertIntact(lake);
    }

    private String acceptInvitation() {
        JsonObject invited =
                new JsonObject(members.post("/api/accounts/2/invitation", "{}").body());
        return json(200, members.signIn(MemberLake.code(invited))).getString("token");
    }

    @Test
    @Tag("slow")
    void aMemberOfAnotherLakeArrivesEvenAfterAKill() throws Exception {
        Path elsewhere = folder.resolve("elsewhere");
        RestorableMember anna;
        String backup;
        try (var other = LakeUnderTest.with(LakeUnderTest.newDatabase(), TestServers.redisUrl(), elsewhere);
                var otherProgram = program(elsewhere, other.database())) {
            anna = new RestorableMember(other, "Anna", folder);
            backup = succeed(otherProgram.run("backup", "--json")).json().getString("folder");
        }
        stop();
        Map<String, String> before = checksums(database, "true");
        try (var blocker = database.connect();
                var statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("lock table support in share mode");
            Process restore = program.begin("restore", backup, "--account", "Anna");
            Await.until(
                    "most tables are copied",
                    () -> database.queryText(
                                    "select count(*) from pg_locks where relation = 'support'::regclass"
                                            + " and database = (select oid from pg_database where datname = current_database())")
                            .equals("2"));
            restore.destroyForcibly().waitFor();
        }
        assertNotEquals(List.of(), originals(2));
        start();
        Await.until(
                "the copied originals are deleted",
                () -> originals(2).isEmpty()
                        && database.queryText("select count(*) from original_lock")
                                .equals("0"));
        assertNoScratch();
        assertEquals(checksums(database, "false"), checksums(database, "shard_key = 2"));
        assertEquals(before.get("account"), checksums(database, "true").get("account"));
        stop();
        String points = new Sha256().add(folder.resolve("Anna.json")).hex();
        Files.delete(Path.of(backup).resolveSibling("originals/2/" + points));

        assertTrue(succeed(program.run("restore", backup, "--account", "Anna"))
                .out()
                .contains("1 file could not be restored"));

        start();
        lake.switchTo(acceptInvitation());
        anna.assertIntact(lake);
    }

    @Test
    @Tag("slow")
    void aRunningLakeServesACopiedAccountAtOnce() throws Exception {
        Path elsewhere = folder.resolve("elsewhere");
        try (var other = LakeUnderTest.with(LakeUnderTest.newDatabase(), TestServers.redisUrl(), elsewhere)) {
            var anna = new RestorableMember(other, "Anna", folder);
            JsonObject phone = json(
                    201,
                    new LakeHttp(other).post("/api/live/devices", JsonObject.of("name", "Phone", "app", "owntracks")));

            copyFrom(other.database(), elsewhere);

            lake.switchTo(anna.member.session());
            anna.assertIntact(lake);
            assertEquals(200, usePhone(phone));
            Await.until("the point is shown", () -> lake.client.summary().getLong("fixes") > RestorableMember.POINTS);
        }
    }

    private void copyFrom(TestDatabase from, Path fromData) throws IOException, SQLException {
        var stream = new ByteArrayOutputStream();
        var originals = OriginalStore.in(fromData.resolve("uploads"));
        var store = new StoreTarget(OriginalStore.in(data.resolve("uploads")), folder.resolve("original"));
        try (var source = Database.at(from.url()).open();
                var target = Database.at(database.url()).open()) {
            new AccountWriter(source, new Owner(2))
                    .write(originals.list().keySet(), key -> Optional.of(originals.open(key)), stream);
            new AccountReader(target, store, Set.of()).load(new ByteArrayInputStream(stream.toByteArray()));
            target.commit();
        }
    }

    @Test
    @Tag("slow")
    void aBackupOfAnOlderSchemaIsMigrated() throws IOException, SQLException {
        TestDatabase old = TestServers.database();
        try (var connection = Database.at(old.url()).open()) {
            connection.setAutoCommit(true);
            Schema.requirePostgis(connection);
            new Migrations(Schema.class, Schema.MIGRATIONS.subList(0, 34)).apply(connection);
        }
        old.execute("""
                insert into account (shard_key, name, token_hash) values (1, 'owner', 'a'), (2, 'Anna', 'b');
                insert into block (shard_key, stream, day, part, n, hash, t, lon, lat)
                values (2, 1, 1, 0, 1, '', '{1}', '{2}', '{3}')
                """);
        stop();
        try (var oldProgram = program(Files.createDirectory(folder.resolve("old")), old)) {
            String backup = succeed(oldProgram.run("backup", "--json")).json().getString("folder");
            assertRefused("Start the lake once", oldProgram.run("restore", backup, "--account", "Anna"));

            succeed(program.run("restore", backup, "--account", "Anna"));
        }
        assertEquals("Anna 1", database.queryText("select name || ' ' || n from account natural join block"));
    }

    @Test
    @Tag("slow")
    void whatCannotWorkIsRefused() throws IOException {
        String backup = backUp();
        try (var otherHost = program(Files.createDirectory(folder.resolve("host")), database)) {
            assertRefused(
                    "Stop it on every host",
                    otherHost.run(
                            "restore",
                            backup,
                            "--account",
                            "Anna",
                            "--key-file",
                            data.resolve("backup.key.unconfirmed").toString()));
        }
        stop();
        assertRefused("has no members", program.run("restore", backup, "--account", "Anna"));
        assertRefused("needs a backup", program.run("restore", "--to", "latest", "--account", "Anna"));
        assertRefused("--as needs --account", program.run("restore", backup, "--as", "Anna"));
        assertRefused("starts with a letter", program.run("restore", backup, "--account", "Anna", "--as", "7"));
        Files.writeString(Path.of(backup, "database/toc.dat.gpg"), "damaged");
        assertRefused("is damaged", program.run("restore", backup, "--account", "Anna"));
        assertNoScratch();
    }
}
