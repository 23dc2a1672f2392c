package datapunk.lake.acceptance.upgrading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.dump.PostgresClient;
import datapunk.lake.pg.Migrations;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lake that an old version has filled, after its update to this one. */
@Tag("integrity")
class UpgradeIT {
    private static final int OLD_MIGRATIONS = 3;
    private static final Path RELEASES = Path.of("src/test/resources/releases");
    private static final String LINK_EXPIRY = "2200-01-01T00:00:00Z";
    private static final Map<String, List<String>> FRESH_RECORDS = new HashMap<>();
    private static final List<String> QUESTIONS = List.of(
            "/api/summary",
            "/api/days",
            "/api/days/2015-01-01",
            "/api/points?limit=300",
            "/api/shapes?from=2015-01-01&to=2015-01-02",
            "/api/histogram",
            "/api/devices",
            "/api/nearest?lat=50.1&lon=8.1",
            "/api/tiles/8/133/86.mvt");

    @TempDir
    Path folder;

    private final TestDatabase old = TestServers.database();

    private void storeAsTheOldVersionDid() throws SQLException {
        try (var connection = old.connect();
                var statement = connection.createStatement()) {
            new Migrations(Schema.class, Schema.MIGRATIONS.subList(0, OLD_MIGRATIONS)).apply(connection);
            statement.execute(Sql.of(UpgradeIT.class, "lake_v003"));
        }
    }

    private long migrations() {
        return DatabaseContent.number(old, "select count(*) from migration");
    }

    @Test
    void itIsBackedUpFirstAndThenAnswersLikeALakeThatImportsTheSameFilesToday() throws Exception {
        storeAsTheOldVersionDid();
        Path data = folder.resolve("old");
        Path records = Takeout.file(folder.resolve("records.json"), Takeout.records(0, 200));
        Path semantic = Takeout.file(folder.resolve("semantic.json"), Takeout.semantic(0, 6));
        Map<String, String> expected;
        try (var fresh = LakeUnderTest.fresh(folder.resolve("fresh"));
                var updated = LakeUnderTest.over(old, data)) {
            assertEquals(List.of(), listBackups(folder.resolve("fresh/backups")), "it was empty");
            fresh.load(records, semantic);
            expected = answers(fresh);
            answersAre(expected, updated);
            assertEquals(Schema.MIGRATIONS.size(), migrations());
            JsonObject again = updated.load(records, semantic);
            assertEquals(212, again.getLong("duplicate"), again::encodePrettily);
        }
        List<Backup> backups = listBackups(data.resolve("backups"));
        assertEquals(1, backups.size());
        Manifest manifest = backups.getFirst().manifest();
        assertEquals(Reason.UPDATE, manifest.cover().reason());
        var written = new JsonObject(Files.readString(Path.of(backups.getFirst().location(), Manifest.NAME)));
        assertEquals(2, written.getInteger("format"), "the old release must be able to restore it");
        assertEquals(
                manifest.inventory().stored().files(),
                written.getJsonObject("originals").size());
        assertEquals(
                Schema.MIGRATIONS.subList(0, OLD_MIGRATIONS),
                manifest.contents().migrations());
        assertEquals(200, manifest.contents().fixes());
        try (var sameVersion = LakeUnderTest.over(old, data)) {
            assertEquals(200, sameVersion.client.summary().getLong("fixes"));
            assertEquals(1, listBackups(data.resolve("backups")).size());
        }
        restoredItAnswersTheSame(backups.getFirst(), expected);
    }

    /** The backup has the old schema, which is updated when it is restored. */
    private void restoredItAnswersTheSame(Backup backup, Map<String, String> expected) throws Exception {
        TestDatabase database = TestServers.database();
        Path data = folder.resolve("restored");
        try (var program = new LakeProgram(data, database.url())) {
            var restored = program.run("restore", backup.location());
            assertEquals(0, restored.code(), restored::toString);
        }
        try (var lake = LakeUnderTest.over(database, data)) {
            answersAre(expected, lake);
        }
    }

    private static void answersAre(Map<String, String> expected, LakeUnderTest lake)
            throws IOException, InterruptedException {
        Await.until(
                "the timeline is derived, which happens after the start",
                () -> !lake.client
                        .life("years", LocalDate.of(2015, 1, 1), LocalDate.of(2016, 1, 1))
                        .getJsonArray("years")
                        .isEmpty());
        answers(lake).forEach((question, answer) -> assertEquals(expected.get(question), answer, question));
    }

    private static Map<String, String> answers(LakeUnderTest lake) throws IOException, InterruptedException {
        var answers = new TreeMap<String, String>();
        try (var http = HttpClient.newHttpClient()) {
            for (String question : QUESTIONS) {
                HttpResponse<byte[]> answer = http.send(lake.request(question).build(), BodyHandlers.ofByteArray());
                assertEquals(200, answer.statusCode(), question);
                assertTrue(answer.body().length > 2, question);
                answers.put(
                        question,
                        new String(answer.body(), StandardCharsets.ISO_8859_1)
                                .replaceAll("\"generation\":\\d+", "\"generation\":0"));
            }
        }
        return answers;
    }

    @BeforeAll
    static void importTheRecordedFiles(@TempDir Path data) {
        FRESH_RECORDS.putAll(FreshImport.ofEachRelease(data));
    }

    /** Puts the files that a recording has imported by path where its database says that they are, unchanged since. */
    private void provideImportedFiles() throws IOException {
        Path input = Files.createDirectory(folder.resolve("input"));
        try (Stream<Path> files = Files.list(FreshImport.INPUT)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(Files.copy(file, input.resolve(file.getFileName())), FileTime.fromMillis(0));
            }
        }
        old.execute("update import set given = regexp_replace(given::text, '/tmp/[^/]+/input', '" + input
                + "', 'g')::jsonb");
    }

    /** Unlike a restore, a start in place backs up the release's schema before it migrates. */
    @ParameterizedTest
    @ValueSource(strings = {"f157523d", "cc5c1bc4", "0fbe4160", "16f13d96", "bcda5528"})
    void aReleaseIsUpgradedInPlaceAndThenHasWhatAFreshImportGives(String name) throws Exception {
        var release = new RecordedRelease(RELEASES.resolve(name));
        Backup recorded = listBackups(release.folder().resolve("backup")).getFirst();
        if (!name.equals("f157523d")) { // The later dumps create the schema.
            old.execute("drop schema public cascade");
        }
        Path restore = PostgresClient.find(recorded.manifest().postgres()).bin().resolve("pg_restore");
        String dump = recorded.location() + "/database";
        assertTrue(run(restore.toString(), "--no-owner", "--exit-on-error", "--dbname=" + old.url(), dump));
        Path data = Files.createDirectory(folder.resolve(name));
        assertTrue(run("cp", "-R", release.folder() + "/backup/originals", data + "/uploads"));
        provideImportedFiles();
        if (release.hasExport()) {
            // A link lasts a year at most, by the database's clock.
            old.execute("update share_link set expires = '" + LINK_EXPIRY + "'");
        }

        try (var lake = LakeUnderTest.over(old, data)) {
            assertEquals(Schema.MIGRATIONS.size(), migrations());
            lake.settle();
            assertEquals(0, lake.client.rereadable().getInteger("files"));
            assertEquals(FRESH_RECORDS.get(name), FreshImport.listRecords(old));
            assertEquals(
                    recorded.manifest().contents().fixes(),
                    lake.client.summary().getLong("fixes"));
            assertTrue(new LakeHttp(lake).text("/api/places").contains("Guest house"), "the edit is kept");
            if (release.hasExport()) {
                URI url = URI.create(lake.url());
                var view = new JsonObject(Files.readString(release.folder().resolve("shared.json")))
                        .put("expires", LINK_EXPIRY);
                List<String> changes = new ArrayList<>();
                CompatibilityIT.compare("view", view, MemberLake.json(200, release.openShareLink(url)), changes);
                assertEquals(List.of(), changes);
                RecordedRelease.checkRemovedMessages(url, lake.localKey(), folder);
            }
        }
        List<String> released = recorded.manifest().contents().migrations();
        assertEquals(
                released.equals(Schema.MIGRATIONS) ? List.of() : List.of(released),
                listBackups(data.resolve("backups")).stream()
                        .map(backup -> backup.manifest().contents().migrations())
                        .toList());
    }

    @Test
    void withoutRoomForABackupItStaysAsItWasUntilThePersonDecides() throws Exception {
        storeAsTheOldVersionDid();
        Path data = folder.resolve("full");
        Path disk = Files.createDirectories(data.resolve("backups"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=1m", "lake-test", disk.toString()), "no right to mount");
        try (var program = new LakeProgram(data, old.url())) {
            var error = assertThrows(BackupException.class, () -> LakeUnderTest.over(old, data));
            assertTrue(error.getMessage().contains("Not enough space for a backup in " + disk), error::getMessage);
            assertTrue(error.getMessage().endsWith("./lake up --without-backup"), error::getMessage);
            assertEquals(OLD_MIGRATIONS, migrations());
            try (var lake = program.up("--without-backup")) {
                assertEquals(200, lake.client().summary().getLong("fixes"));
                assertEquals(Schema.MIGRATIONS.size(), migrations());
            }
        } finally {
            run("umount", "-l", disk.toString());
        }
    }

    private static boolean run(String... words) throws IOException, InterruptedException {
        return new ProcessBuilder(words).inheritIO().start().waitFor() == 0;
    }

    private static List<Backup> listBackups(Path folder) throws IOException {
        return Backup.openAll(new BackupFolder(folder).entries(), Optional.empty());
    }
}
