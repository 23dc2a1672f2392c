package datapunk.lake.acceptance.importing;

import static datapunk.lake.acceptance.support.MediaLake.mail;
import static datapunk.lake.acceptance.support.MediaLake.mailbox;
import static datapunk.lake.acceptance.support.MediaLake.zip;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.MediaClient;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives and single files that are imported by path are kept like uploads. */
@Tag("integrity")
class KeptFilesIT {
    private static final int QUOTA = 2000;

    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static MediaLake media;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.withSettings(LakeUnderTest.newDatabase(), data, Map.of("LAKE_UPLOAD_QUOTA", "" + QUOTA));
        media = new MediaLake(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static String load(boolean keep, Path... files) {
        List<String> paths = Stream.of(files).map(Path::toString).toList();
        String id = lake.client.startImportOf(paths, List.of(), Map.of(), Optional.of(keep));
        lake.awaitEnd(id);
        return id;
    }

    /** The states of an import's files in the order of their paths, once they are copied and located. */
    private static List<String> awaitStates(String id) {
        Await.until("the files are copied and located", () -> {
            JsonObject status = media.http().json("/api/media/status?import=" + id);
            return status.getLong("uncopiedFiles") == 0 && !status.getBoolean("locating");
        });
        return lake.client.ledger(id).getJsonArray("inputs", JsonArray.of()).stream()
                .map(input -> ((JsonObject) input).getString("state"))
                .toList();
    }

    private static boolean isStored(byte[] bytes) {
        return Files.exists(
                data.resolve("uploads/1").resolve(new Sha256().add(bytes).hex()));
    }

    private Path write(String name, byte[] bytes) throws IOException {
        return Files.write(folder.resolve(name), bytes);
    }

    @Test
    void aDownloadCanBeDeletedAndItsCopyGoesWithTheLastImport() throws Exception {
        byte[] photo = TestPhoto.at("2020-03-01T12:00:00Z").bytes();
        byte[] bytes = zip(ZipEntry.DEFLATED, Map.of("p/1.jpg", photo));
        Path archive = write("a.zip", bytes);
        String declined = load(false, archive);
        assertEquals(List.of("declined"), awaitStates(declined));
        assertFalse(isStored(bytes));
        String url = media.url("media", "1.jpg");

        String undone = load(true, archive);
        assertEquals(List.of("kept"), awaitStates(undone), "although its content is known");
        lake.client.undo(undone);
        assertFalse(isStored(bytes));
        Await.until(
                "it is read in place again", () -> media.count("media_source where name = 'a.zip' and key = ''") == 1);
        assertArrayEquals(photo, media.bytes(url + "/original"));

        Path other = Files.createDirectory(folder.resolve("b"));
        Files.writeString(other.resolve("note.txt"), "A folder stays in place.");
        String kept = load(true, archive, other, write("c.bin", new byte[100]));
        assertEquals(List.of("kept", "folder"), awaitStates(kept));
        assertEquals(1, Files.getAttribute(archive, "unix:nlink"));
        assertArrayEquals(bytes, Files.readAllBytes(archive));
        Files.delete(archive);
        lake.client.undo(declined);
        assertArrayEquals(photo, media.bytes(url + "/original"));
        assertEquals(archive + "!/p/1.jpg", media.http().json(url).getString("where"));

        String again = lake.client.reread(kept, false, List.of());
        JsonObject line = lake.awaitEnd(again).getJsonArray("files").getJsonObject(0);
        assertEquals(List.of("a.zip", "done"), List.of(line.getString("path"), line.getString("status")));
        assertEquals(List.of("kept", "folder"), awaitStates(again));
        assertEquals(1, media.count("media_source where name = 'a.zip'"));
        lake.client.undo(again);
        assertFalse(isStored(bytes));
    }

    @Test
    void filesOfAnEarlierReleaseAreCopiedOnlyIfTheyAreUnchanged() throws Exception {
        byte[] same = mailbox(mail("same", "one"));
        byte[] gone = mailbox(mail("gone", "three"));
        String id = load(
                false, write("1.mbox", same), write("2.mbox", mailbox(mail("changed", "two"))), write("3.mbox", gone));
        awaitStates(id);
        write("2.mbox", mailbox(mail("changed", "owt")));
        Files.delete(folder.resolve("3.mbox"));

        lake.database()
                .queryText("update import set keep = true, in_place = inputs_in_place(1, given, 'earlier')"
                        + " where id = '" + id + "' returning id");
        media.http().post("/api/media/scan", JsonObject.of());
        Await.until("they are tried", () -> awaitStates(id).equals(List.of("kept", "changed", "missing")));
        Files.delete(folder.resolve("1.mbox"));
        assertEquals(mail("same", "one"), media.text(media.url("mail", "same") + "/original"));

        write("3.mbox", gone);
        media.http().post("/api/media/scan", JsonObject.of());
        Await.until("it is copied when it is back", () -> isStored(gone));
    }

    @Test
    void aGrowingFileInAWatchedFolderKeepsOnlyItsLatestCopy() throws Exception {
        byte[] first = mailbox(mail("g1", "one"));
        byte[] grown = mailbox(mail("g1", "one"), mail("g2", "two"));
        byte[] other = mailbox(mail("o1", "uno"), mail("o2", "dos"), mail("o3", "tres"));
        // The watcher would take 20 seconds for each version, and start the same import.
        lake.client.watch(folder.toString(), List.of(), Optional.empty());
        List<String> ids = new ArrayList<>();
        for (byte[] version : List.of(first, grown, other)) {
            ids.add(load(true, write("log.mbox", version)));
            assertEquals(List.of("kept"), awaitStates(ids.getLast()));
        }
        lake.client.leave(folder.toString());

        Await.until(
                "the outgrown copy is released",
                () -> lake.client
                                .ledger(ids.getFirst())
                                .getJsonObject("originals")
                                .getInteger("files")
                        == 0);
        assertTrue(isStored(grown) && isStored(other), "another file of the same name replaces nothing");
        assertEquals(mail("g1", "one"), media.text(media.url("mail", "g1") + "/original"));
    }

    @Test
    void theCommandLocatesAFoldersFilesBeforeItsOwnLakeEnds() throws IOException {
        Path mails = Files.createDirectory(folder.resolve("mails"));
        write("mails/a.mbox", mailbox(mail("a", "one")));
        Path single = write("b.mbox", mailbox(mail("b", "two")));
        var database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(folder.resolve("data"), database.url())) {
            var result = program.run("import", "--no-keep", mails.toString(), single.toString());
            LakeProgram.assertPrints(0, "The folder mails is still needed", result);
            LakeProgram.assertPrints(0, "b.mbox is still needed, because you chose", result);
        }
        assertEquals("2", database.queryText("select count(*) from media_source where key = ''"));
    }

    @Test
    void aFileBeyondAMembersQuotaIsCopiedOnceThereIsRoom() throws Exception {
        lake.createAccount();
        Path filler = Files.createDirectories(data.resolve("uploads/2")).resolve("0".repeat(64));
        Files.write(filler, new byte[QUOTA]);
        try (var member = new LakeClient(URI.create(lake.url()), lake.localKey(), Optional.of("member 1"))) {
            String id = member.startImport(List.of(write("m.mbox", mailbox(mail("m", "text")))));
            Supplier<String> state = () ->
                    member.ledger(id).getJsonArray("inputs").getJsonObject(0).getString("state");
            Await.until("it has no room", () -> state.get().equals("no-space"));

            Files.delete(filler);
            new MediaClient(member).copy();
            Await.until("it is copied", () -> state.get().equals("kept"));
        }
    }
}
