package datapunk.lake.web.upload;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.web.problem.Problem;
import datapunk.lake.web.upload.UploadFolder.ArrivedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadFolderTest {
    private static final byte[] BYTES = "some bytes".getBytes();
    private static final String HASH = new Sha256().add(BYTES).hex();

    private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

    @TempDir
    Path folder;

    private long freeBytes = Long.MAX_VALUE;
    private UploadFolder uploads;

    @BeforeEach
    void begin() {
        uploads = another();
    }

    private UploadFolder another() {
        return new UploadFolder(folder, f -> freeBytes, new Owner(1), OriginalStore.in(folder));
    }

    private ArrivedFile complete(String key, String name, long bytes) throws IOException {
        InputPath stored = uploads.store(uploads.verify(key, name, bytes));
        return new ArrivedFile(Path.of(stored.path()), stored.name());
    }

    private Path original() throws IOException {
        return Files.createDirectories(folder.resolve("1")).resolve(HASH);
    }

    @Test
    void anUnknownUploadHasOffsetZero() throws IOException {
        assertEquals(0, uploads.offset(HASH));
        uploads.requireOffset(HASH, 0, 100);
    }

    @Test
    void bytesMustFollowThoseThatHaveArrived() throws IOException {
        Files.write(uploads.part(HASH), BYTES);
        uploads.requireOffset(HASH, BYTES.length, 5);
        var wrong = assertThrows(UploadOffsetException.class, () -> uploads.requireOffset(HASH, 3, 5));
        assertEquals(BYTES.length, wrong.offset());
    }

    @Test
    void aFullDiskIsReportedBeforeAnythingIsWrittenAndThePartIsKept() throws IOException {
        Files.write(uploads.part(HASH), BYTES);
        freeBytes = 70_000_000;
        var full = assertThrows(FaultException.class, () -> uploads.requireOffset(HASH, BYTES.length, 10_000_000));
        assertEquals(507, Problem.of(full.fault()).status());
        assertEquals(BYTES.length, uploads.offset(HASH));
        freeBytes = 80_000_000;
        uploads.requireOffset(HASH, BYTES.length, 10_000_000);
    }

    @Test
    void aWholeFileMovesUnderItsHash() throws IOException {
        Files.write(uploads.part(HASH), BYTES);
        Path file = complete(HASH, "Takeout/Records.json", -1).path();
        assertEquals(original(), file);
        assertFalse(Files.exists(uploads.part(HASH)));
        assertEquals(BYTES.length, uploads.offset(HASH));
        assertEquals(file, complete(HASH, "other name", -1).path());
    }

    @Test
    void aDamagedFileMustBeSentAgain() throws IOException {
        Files.writeString(uploads.part(HASH), "other bytes");
        var damaged = assertThrows(FaultException.class, () -> complete(HASH, "a.zip", -1));
        assertEquals("upload-damaged", damaged.fault().code());
        assertEquals(0, uploads.offset(HASH));
    }

    @Test
    void aKeptFileThatIsDamagedIsNoticedAndReplacedWhenItIsSentAgain() throws IOException {
        Files.write(uploads.part(HASH), BYTES);
        Path file = complete(HASH, "a.zip", -1).path();
        Files.writeString(file, "same bytes");
        var damaged = assertThrows(FaultException.class, () -> complete(HASH, "a.zip", -1));
        assertEquals("upload-damaged", damaged.fault().code());
        assertEquals(0, uploads.offset(HASH));
        Files.write(uploads.part(HASH), BYTES);
        assertEquals(file, complete(HASH, "a.zip", -1).path());
        assertArrayEquals(BYTES, Files.readAllBytes(file));
    }

    @Test
    void aKeptFileThatHasLostBytesIsSentFromTheBeginning() throws IOException {
        Files.write(original(), new byte[] {BYTES[0]});
        assertEquals(1, uploads.offset(HASH));
        var restart = assertThrows(UploadOffsetException.class, () -> uploads.requireOffset(HASH, 1, 5));
        assertEquals(0, restart.offset());
    }

    @Test
    void anUploadWithoutAHashIsStoredUnderTheHashOfItsBytes() throws IOException {
        String id = uploads.begin("Takeout/Records.json", BYTES.length);
        assertEquals(0, uploads.offset(id));
        Files.write(uploads.part(id), Arrays.copyOf(BYTES, 3));
        uploads.hash(id);
        assertEquals(3, uploads.offset(id));
        var early = assertThrows(FaultException.class, () -> complete(id, "", -1));
        assertEquals("upload-incomplete", early.fault().code());
        Files.write(uploads.part(id), BYTES);
        var arrived = new ArrivedFile(original(), "Takeout/Records.json");
        assertEquals(arrived, complete(id, "", -1));
        assertEquals(arrived, complete(id, "", -1), "an answer that was lost can be asked for again");
        assertEquals(BYTES.length, uploads.offset(id));
    }

    @Test
    void anotherProcessContinuesAnUploadAndItsHash() throws IOException {
        String id = uploads.begin("a.zip", BYTES.length);
        Files.write(uploads.part(id), Arrays.copyOf(BYTES, 3));
        uploads.hash(id);
        uploads = another();
        Files.write(uploads.part(id), BYTES);
        assertEquals(original(), complete(id, "", -1).path());
    }

    @Test
    void theSameBytesAreStoredOnceAndHealADamagedCopy() throws IOException {
        Path kept = original();
        Files.writeString(kept, "bad");
        String id = uploads.begin("b.zip", BYTES.length);
        Files.write(uploads.part(id), BYTES);
        assertEquals(new ArrivedFile(kept, "b.zip"), complete(id, "", -1));
        assertArrayEquals(BYTES, Files.readAllBytes(kept));
        try (Stream<Path> files = Files.list(folder.resolve("1"))) {
            assertEquals(List.of(kept), files.toList());
        }
    }

    @Test
    void anEmptyFileArrivesAtOnceSoThatTheImportCanNameIt() throws IOException {
        String id = uploads.begin("empty.gpx", 0);
        assertEquals(0, Files.size(complete(id, "", -1).path()));
    }

    @Test
    void aFileThatGrewSinceItWasAnnouncedIsRefused() throws IOException {
        String id = uploads.begin("a.zip", 5);
        uploads.requireOffset(id, 0, 5);
        var larger = assertThrows(FaultException.class, () -> uploads.requireOffset(id, 0, 6));
        assertEquals(422, Problem.of(larger.fault()).status());
    }

    @Test
    void aFileThatDoesNotFitIsRefusedBeforeItIsSent() {
        freeBytes = 70_000_000;
        var full = assertThrows(FaultException.class, () -> uploads.begin("a.zip", 10_000_000));
        assertEquals("disk-full", full.fault().code());
    }

    private String uploadOf(Instant time, String name, byte... bytes) throws IOException {
        String id = uploads.begin(name, bytes.length);
        Files.write(uploads.part(id), bytes);
        for (Path file : List.of(uploads.part(id), folder.resolve(id + ".json"))) {
            Files.setLastModifiedTime(file, FileTime.from(time));
        }
        return id;
    }

    @Test
    void whatNobodyContinuesIsDeletedAndNothingElse() throws IOException {
        String forgotten = uploadOf(LONG_AGO, "a.zip", BYTES);
        String continued = uploadOf(LONG_AGO, "b.zip", BYTES);
        Files.write(uploads.part(continued), BYTES);
        uploads.deleteUntouchedSince(LONG_AGO.plusSeconds(1));
        assertThrows(FaultException.class, () -> uploads.offset(forgotten));
        assertEquals(BYTES.length, uploads.offset(continued));
    }

    @Test
    void nothingIsLeftOfAnUploadWhenItsImportIsUndone() throws IOException {
        String id = uploadOf(LONG_AGO, "secret.zip", BYTES);
        Path file = complete(id, "", -1).path();
        uploads.forgetDeleted();
        assertEquals("secret.zip", complete(id, "", -1).name());
        Files.delete(file);
        Files.delete(folder.resolve("1"));
        uploads.forgetDeleted();
        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void anUploadStaysUntilTheSharedStoreHasIt(@TempDir Path disk) throws IOException {
        Path shared = disk.resolve("shared");
        uploads = new UploadFolder(
                folder, f -> freeBytes, new Owner(1), new OriginalStore(folder, Optional.of(new FolderStore(shared))));
        String id = uploadOf(LONG_AGO, "a.zip", BYTES);
        assertThrows(StoreException.class, () -> complete(id, "", -1));
        assertEquals(BYTES.length, uploads.offset(id));
        Files.createDirectory(shared);
        assertEquals(shared.resolve("1/" + HASH), complete(id, "", -1).path());
        assertArrayEquals(BYTES, Files.readAllBytes(shared.resolve("1/" + HASH)));
        assertFalse(Files.exists(uploads.part(id)));
    }

    @Test
    void anUnfinishedFileIsKept() throws IOException {
        Files.write(uploads.part(HASH), new byte[] {BYTES[0]});
        var early = assertThrows(FaultException.class, () -> complete(HASH, "a.zip", BYTES.length));
        assertEquals("upload-incomplete", early.fault().code());
        assertEquals(1, uploads.offset(HASH));
    }

    @Test
    void whatWasNeverSentIsMissing() {
        var unknown = assertThrows(FaultException.class, () -> complete(HASH, "a.zip", -1));
        assertEquals(404, Problem.of(unknown.fault()).status());
        assertTrue(unknown.fault().detail().contains("a.zip"));
    }
}
