package datapunk.lake.acceptance.backup;

import static datapunk.lake.acceptance.support.LakeProgram.assertPrints;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.AuthenticatorApp;
import datapunk.lake.acceptance.support.ChangingFolder;
import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lake as the only home of its data: everything returns from a backup and the recovery key, except what was
 * revoked or deleted since. */
@Tag("integrity")
class CompleteBackupIT {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    Path folder;

    /** The bytes of each photo, by its name. */
    private final Map<String, byte[]> photos = new TreeMap<>();

    private byte[] photo(String name) throws IOException {
        var image = new BufferedImage(60, 40, BufferedImage.TYPE_INT_RGB);
        image.setRGB(1, 1, name.hashCode());
        var bytes = new ByteArrayOutputStream();
        ImageIO.write(image, "png", bytes);
        photos.put(name, bytes.toByteArray());
        return bytes.toByteArray();
    }

    private static AuthenticatorApp enrol(MemberLake api, String name) {
        String session = api.join(name).session();
        json(200, api.setPassword(session, PASSWORD));
        var app = new AuthenticatorApp(json(200, api.send(session, "POST", "/api/second-factor/setup", ""))
                .getString("secret"));
        String confirmation =
                JsonObject.of("password", PASSWORD, "code", app.readCode()).encode();
        json(200, api.send(session, "POST", "/api/second-factor/enable", confirmation));
        return app;
    }

    @Test
    void aZipAFolderAConnectionAndASecondFactorOutliveTheirMachine() throws Exception {
        Path machine = Files.createDirectory(folder.resolve("machine"));
        Path data = Files.createDirectory(machine.resolve("data"));
        Path zip = Files.write(
                machine.resolve("takeout.zip"),
                MediaLake.zip(ZipEntry.DEFLATED, Map.of("Photos/zipped.png", photo("zipped.png"))));
        Path pictures = Files.createDirectory(machine.resolve("Pictures"));
        Files.write(pictures.resolve("Küste.png"), photo("Küste.png"));
        Files.write(pictures.resolve("lost.png"), photo("lost.png"));
        Files.writeString(data.resolve("lake.properties"), "lake.oidc.name=\"Our #1\"\nlake.originals.url=\n");
        String usb = folder.resolve("usb").toString();
        Files.createDirectories(Path.of(usb, "datapunk-lake-backups"));
        Path key = folder.resolve("key.txt");
        try (var server = new Dovecot()) {
            String connection;
            String imported;
            AuthenticatorApp app;
            LaterChanges changes;

            try (var lake = LakeUnderTest.fresh(data);
                    var program = new LakeProgram(data, lake.database().url())) {
                app = enrol(new MemberLake(lake), "Anna");
                var client = new ConnectionClient(lake.url(), lake.token());
                connection = client.add(ConnectionClient.describeMailbox(server, "moving"));
                assertEquals("synced", client.awaitResult(connection));
                imported = lake.load(zip, pictures).getString("id");
                changes = new LaterChanges(lake, folder);
                assertPrints(0, "2 files", program.run("backup", "--folders"));
                Files.delete(pictures.resolve("lost.png"));

                CommandResult result = program.run("backup", usb, "--json");
                assertPrints(1, "1 file could not be read: " + pictures.resolve("lost.png"), result);
                Await.until(
                        "the health shows it",
                        () -> new LakeHttp(lake).text("/api/health").contains("lost.png"));
                assertTrue(result.json().getString("folder").startsWith(usb + "/datapunk-lake-backups/lake-"));
                String shown = result.json().getString("recoveryKey");
                assertTrue(result.err().contains("Recovery key: " + shown), result::err);
                Files.writeString(key, shown.toLowerCase(Locale.ROOT).replace('-', ' '), StandardCharsets.UTF_16);
                assertPrints(0, "is confirmed", program.run("backup", "--confirm-key", "--key-file", key.toString()));
                changes.make(lake);
            }
            DurableFiles.delete(machine);

            Path moved = folder.resolve("moved");
            TestDatabase database = TestServers.database();
            try (var program = new LakeProgram(moved, database.url())) {
                Path wrong = Files.writeString(
                        folder.resolve("wrong.txt"), RecoveryKey.generate().text());
                assertPrints(1, "not the recovery key", program.run("restore", usb, "--key-file", wrong.toString()));
                CommandResult restored = program.run("restore", usb, "--key-file", key.toString());
                assertPrints(0, "1 file could not be restored", restored);
                assertPrints(0, pictures.resolve("lost.png").toString(), restored);
                LaterChanges.DELETIONS.forEach(deletion -> assertPrints(0, deletion, restored));
                assertPrints(0, "repeat this command with --undo-deletions", restored);
                assertTrue(Files.readAllLines(moved.resolve("lake.properties"))
                        .containsAll(List.of("lake.oidc.name=\"Our #1\"", "#lake.originals.url=")));
            }
            photos.remove("lost.png");
            try (var lake = LakeUnderTest.over(database, moved)) {
                try (var program = new LakeProgram(moved, database.url())) {
                    assertPrints(1, "may have the only copy", program.run("undo", imported, "--json"));
                }
                assertWhole(lake, app);
                assertEquals("synced", new ConnectionClient(lake.url(), lake.localKey()).sync(connection, false));
                changes.assertHeld(lake);
            }
            assertRestoresWithADamagedLog(usb, key);
        }
    }

    private void assertRestoresWithADamagedLog(String usb, Path key) throws Exception {
        Path log = ChangingFolder.list(Path.of(usb)).stream()
                .filter(file -> file.getFileName().toString().startsWith("removals-"))
                .findFirst()
                .orElseThrow();
        String entries = OtherPrograms.run(
                folder,
                "sh",
                "-c",
                "gpg -q --homedir . --batch --no-autostart --passphrase \"$0\" -d \"$1\" | gunzip",
                new KeyFile(folder.resolve("moved")).show().text(),
                log.toString());
        assertTrue(
                entries.contains("\"period\"")
                        && !entries.toLowerCase(Locale.ROOT).contains("vex"),
                entries);

        byte[] bytes = Files.readAllBytes(log);
        Files.write(log, Arrays.copyOf(bytes, bytes.length - 1));
        try (var program =
                new LakeProgram(folder.resolve("third"), TestServers.database().url())) {
            CommandResult restored = program.run("restore", usb, "--key-file", key.toString());
            assertPrints(0, log + " is unreadable", restored);
            assertPrints(0, "all that the backup has is back", restored);
        }
    }

    private void assertWhole(LakeUnderTest lake, AuthenticatorApp app) throws Exception {
        var media = new MediaLake(lake);
        String feed = lake.database().queryText("select min(feed) from stream where kind = 'media'");
        for (var photo : photos.entrySet()) {
            assertArrayEquals(
                    photo.getValue(), media.bytes(media.url(feed, photo.getKey()) + "/original"), photo.getKey());
        }
        String signIn = JsonObject.of("name", "Anna", "password", PASSWORD, "code", app.readCode(1))
                .encode();
        assertEquals(
                2,
                new MemberLake(lake)
                                .send("", "POST", "/api/session/password", signIn)
                                .statusCode()
                        / 100);
    }
}
