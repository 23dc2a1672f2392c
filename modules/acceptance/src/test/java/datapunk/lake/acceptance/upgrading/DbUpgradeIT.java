package datapunk.lake.acceptance.upgrading;

import static datapunk.lake.acceptance.support.RecoveryProbe.refused;
import static datapunk.lake.acceptance.support.RecoveryProbe.succeeded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.ArchivingLake;
import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.RecoveryProbe;
import datapunk.lake.pg.Database;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ProcessLiveness;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lake whose PostgreSQL changes. The slow tests need the programs that {@code ./lake test --all} provides. */
@Tag("integrity")
class DbUpgradeIT {
    @TempDir
    Path folder;

    private ArchivingLake lake;
    private LakeProgram program;

    @BeforeEach
    void describeLake() throws IOException {
        lake = ArchivingLake.in(folder);
        program = lake.program.withVariable("LAKE_RECOVERY_ARCHIVE", "");
    }

    @AfterEach
    void stopLake() {
        if (lake != null) {
            lake.close();
        }
    }

    @Test
    void namesTheMissingVersionAndTheLatestBackup() throws IOException {
        refused(program.run("db", "upgrade"), "There is no lake");
        Files.writeString(Files.createDirectories(lake.server().resolve("data")).resolve("PG_VERSION"), "11\n");
        refused(program.run("backup"), "requires PostgreSQL 11", "There is no backup");
        TestDatabase external = LakeUnderTest.newDatabase();
        Schema.prepare(Database.at(external.url()));
        String backup;
        try (var other = new LakeProgram(lake.data, external.url())) {
            refused(other.run("db", "upgrade"), "external database");
            backup = succeeded(other.run("backup", "--json")).json().getString("folder");
        }
        String[] advice = {"requires PostgreSQL 11", "no longer has that version", "minute", "restore " + backup};
        refused(program.runProcess("up"), advice);
        refused(program.run("db", "upgrade"), advice);
        CommandResult doctor = program.run("doctor");
        assertEquals(1, doctor.code());
        assertTrue(Stream.of(advice).allMatch(doctor.out()::contains), doctor::out);
    }

    @Test
    void stopsTheServerThatAKilledCommandHasLeft() {
        var server = PrivatePostgres.startIn(lake.server(), ServerSettings.forTests());
        succeeded(program.runProcess("stop"));
        assertTrue(server.isAlive() && server.restarts() == 0);
        server.detach();
        succeeded(program.run("stop"));
        assertFalse(ProcessLiveness.isAlive(server.pid()));
    }

    @Test
    @Tag("slow")
    void revokesNothingAndCanBeUndone() throws IOException {
        String newer = require("LAKE_TEST_NEWER_PG_BIN");
        try (var mail = new Dovecot()) {
            RecoveryProbe before = lake.up();
            String device = before.device("Phone");
            before.send(device, 0);
            before.email(folder, "tulips");
            var owner = connect(before, before.process().key());
            String code = succeeded(program.run("link")).out().replaceFirst("(?s).*#code=(\\S+).*", "$1");
            String session = owner.send(200, "POST", "session", JsonObject.of("token", code))
                    .getString("secret");
            String key = owner.send(201, "POST", "keys", JsonObject.of("name", "Script", "kinds", List.of("mail")))
                    .getString("key");
            String link = succeeded(program.run("share", "day", "2024-06-01", "--json"))
                    .json()
                    .getString("token");
            String connection = owner.add(ConnectionClient.describeMailbox(mail, "anna"));
            assertEquals("synced", owner.awaitResult(connection));
            program.withVariable("LAKE_PG_BIN", newer);
            refused(program.run("db", "upgrade"), "The lake is running");
            lake.stop();

            JsonObject result = upgrade();
            assertEquals(18, result.getInteger("to"));
            assertFalse(upgrade().getBoolean("upgraded"));
            RecoveryProbe after = lake.up();
            assertTrue(lake.database().queryText("show server_version").startsWith("18."));
            connect(after, key).get("search?q=flowers");
            connect(after, link).get("shared");
            assertEquals("synced", connect(after, session).sync(connection, true));
            after.send(device, 1);
            after.email(folder, "roses");
            assertEquals(List.of(0, 1), after.points());
            assertEquals(List.of("roses", "tulips"), after.emails());
            lake.stop();

            succeeded(program.run("restore", result.getString("aside")));
            RecoveryProbe undone = lake.up();
            assertEquals(List.of(0), undone.points());
            assertEquals(List.of("tulips"), undone.emails());
            connect(undone, key).send(401, "GET", "search?q=flowers", JsonObject.of());
        }
    }

    @Test
    @Tag("slow")
    void startsWholeAndWritableAfterAKillAtEachStep() throws InterruptedException {
        String newer = require("LAKE_TEST_NEWER_PG_BIN");
        String device = lake.up().device("Phone");
        lake.stop();
        program.withVariable("LAKE_PG_BIN", newer);
        List<Integer> sent = new ArrayList<>();
        for (String sign : List.of(
                "restored/data.new",
                "postgres/data/postmaster.pid",
                "restored/dump/1",
                "restored/parameters",
                "restored/data/postmaster.pid",
                "restored/data/pg_wal/000000010000000000000002")) {
            Process upgrade = program.begin("db", "upgrade");
            Await.until(sign + " exists", () -> Files.exists(lake.server().resolveSibling(sign)));
            assertNotEquals(0, upgrade.destroyForcibly().waitFor(), sign);
            RecoveryProbe restarted = lake.up();
            sent.add(sent.size());
            restarted.send(device, sent.getLast());
            assertEquals(sent, restarted.points(), sign);
            assertTrue(Files.notExists(lake.server().resolveSibling("restored")), sign);
            lake.stop();
        }
        assertTrue(upgrade().getBoolean("upgraded"));
        assertEquals(sent, lake.points());
    }

    @Test
    @Tag("slow")
    void recoversFromTheArchiveToTimesBeforeAndAfterTheUpgrade() {
        String newer = require("LAKE_TEST_NEWER_PG_BIN");
        String pgBackRest = require("LAKE_TEST_NEWER_PGBACKREST_BIN");
        program.withVariable("LAKE_RECOVERY_ARCHIVE", lake.archive.toString());
        RecoveryProbe before = lake.up().awaitRecoverable();
        String device = before.device("Phone");
        Instant earlier = before.send(device, 0);
        before.send(device, 1);
        lake.stop();

        program.withVariable("LAKE_PG_BIN", newer);
        if (ServerSearch.ofThisMachine().pgBackRest().sentence().contains(" 2.4")) {
            refused(program.run("db", "upgrade"), "is unchanged", "cannot archive PostgreSQL 18");
        }
        program.withVariable("PATH", pgBackRest + ":" + System.getenv("PATH"));
        upgrade();
        RecoveryProbe after = lake.up().awaitRecoverable();
        Instant later = after.send(device, 2);
        after.send(device, 3);
        lake.stop();

        lake.restore(later);
        assertEquals(List.of(0, 1, 2), lake.points());
        lake.restore(earlier);
        assertTrue(upgrade().getBoolean("upgraded"));
        assertEquals(List.of(0), lake.points());
    }

    private JsonObject upgrade() {
        return succeeded(program.run("db", "upgrade", "--json")).json();
    }

    private static ConnectionClient connect(RecoveryProbe running, String secret) {
        return new ConnectionClient(running.process().url().toString(), secret);
    }

    private static String require(String variable) {
        String value = System.getenv().getOrDefault(variable, "");
        assumeTrue(!value.isEmpty(), variable + " is not set");
        return value;
    }
}
