package datapunk.lake.ingest.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.FolderApi;
import datapunk.lake.bus.ingest.FolderApi.State;
import datapunk.lake.bus.ingest.FolderApi.WatchedFolder;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.FolderStoreApi;
import datapunk.lake.bus.store.FolderStoreApi.KnownFile;
import datapunk.lake.bus.store.FolderStoreApi.StoredFolder;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The verticle on the real event bus and a real folder; the store and the imports are made up. */
@ExtendWith(VertxExtension.class)
class FolderVerticleTest {
    private static final Owner OWNER = new Owner(7);
    /** Longest wait; it is only reached when something is broken. */
    private static final int GUARD_SECONDS = TimeLimits.scale(120);

    private static final String TRACK =
            "<?xml version=\"1.0\"?><gpx version=\"1.1\"><trk><trkseg><trkpt lat=\"1\" lon=\"2\"/></trkseg></trk></gpx>";

    @TempDir
    private Path temporary;

    private final Map<String, StoredFolder> stored = new ConcurrentHashMap<>();
    private final Map<String, KnownFile> known = new ConcurrentHashMap<>();
    private final BlockingQueue<IngestApi.StartImport> started = new LinkedBlockingQueue<>();
    private final BlockingQueue<KnownFile> remembered = new LinkedBlockingQueue<>();
    private Path folder = Path.of("");
    private Vertx vertx;
    private Bus bus;

    @BeforeEach
    void begin(Vertx given) throws Exception {
        vertx = given;
        bus = Bus.of(vertx);
        folder = Files.createDirectories(temporary.resolve("Downloads")).toRealPath();
        bus.answer(
                FolderStoreApi.LIST,
                _ -> Future.succeededFuture(new FolderStoreApi.StoredFolders(List.copyOf(stored.values()), Set.of())));
        bus.answer(FolderStoreApi.ADD, add -> {
            stored.put(add.folder().path(), add.folder());
            add.present().forEach(file -> known.put(file.path(), file));
            return Future.succeededFuture(Done.DONE);
        });
        bus.answer(FolderStoreApi.REMOVE, remove -> {
            stored.remove(remove.path());
            return Future.succeededFuture(Done.DONE);
        });
        bus.answer(
                FolderStoreApi.KNOWN,
                _ -> Future.succeededFuture(new FolderStoreApi.KnownFiles(List.copyOf(known.values()))));
        bus.answer(FolderStoreApi.ADD_KNOWN, add -> {
            add.files().forEach(file -> known.put(file.path(), file));
            remembered.addAll(add.files());
            return Future.succeededFuture(Done.DONE);
        });
        bus.answer(IngestApi.START, start -> {
            started.add(start);
            return Future.succeededFuture(new IngestApi.ImportStarted(UUID.randomUUID()));
        });
        deploy();
    }

    private String deploy() throws Exception {
        var timing = new FolderWatcher.Timing(Duration.ofMillis(50), Duration.ofMillis(500));
        return await(vertx.deployVerticle(new FolderVerticle(
                bus,
                FormatReaders.standard(),
                FileStores.temporary(temporary.resolve("lake")),
                new FolderVerticle.Settings(Duration.ofMillis(100), timing, true))));
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.await(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    private void watch(String... without) throws Exception {
        await(bus.ask(
                FolderApi.WATCH,
                new FolderApi.WatchFolder(OWNER, folder.toString(), List.of(without), Optional.empty())));
    }

    private List<String> nextImport() throws InterruptedException {
        IngestApi.StartImport next = started.poll(GUARD_SECONDS, TimeUnit.SECONDS);
        assertNotNull(next, "nothing was imported");
        return next.files().stream().map(IngestApi.InputPath::name).toList();
    }

    private State stateOf(String file) throws Exception {
        for (int looks = 0; looks < GUARD_SECONDS * 10; looks++) {
            List<WatchedFolder> folders = await(bus.ask(FolderApi.LIST, new FolderApi.ListWatched(OWNER)))
                    .folders();
            var found = folders.getFirst().files().stream()
                    .filter(f -> f.path().equals(file) && f.state() != State.GROWING)
                    .findFirst();
            if (found.isPresent()) {
                return found.get().state();
            }
            started.poll(100, TimeUnit.MILLISECONDS);
        }
        return Assertions.fail("nothing is said about " + file);
    }

    private static byte[] zip() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("a.gpx"));
            zip.write(TRACK.getBytes());
        }
        return bytes.toByteArray();
    }

    @Test
    void whatAppearsIsImportedOnceAndWhatWasThereIsNot() throws Exception {
        Files.writeString(folder.resolve("old.gpx"), TRACK);
        watch("mail");

        Files.writeString(folder.resolve("new.gpx.crdownload"), TRACK);
        Files.move(folder.resolve("new.gpx.crdownload"), folder.resolve("new.gpx"));
        IngestApi.StartImport first = started.poll(GUARD_SECONDS, TimeUnit.SECONDS);
        assertNotNull(first);
        assertEquals(List.of(new IngestApi.InputPath(folder.resolve("new.gpx"), "new.gpx", false)), first.files());
        assertEquals(Set.of(ObservationKind.MESSAGE), first.without());

        Files.writeString(Files.createDirectory(folder.resolve("bike")).resolve("today.gpx"), TRACK);
        assertEquals(List.of(Path.of("bike", "today.gpx").toString()), nextImport());
    }

    @Test
    void theFoldersAreWatchedAgainAfterARestart() throws Exception {
        watch();
        Files.writeString(folder.resolve("a.gpx"), TRACK);
        assertEquals(List.of("a.gpx"), nextImport());
        assertNotNull(remembered.poll(GUARD_SECONDS, TimeUnit.SECONDS));
        for (String deployment : Set.copyOf(vertx.deploymentIDs())) {
            await(vertx.undeploy(deployment));
        }
        Files.writeString(folder.resolve("b.gpx"), TRACK);

        deploy();

        assertEquals(List.of("b.gpx"), nextImport());
    }

    @Test
    void aDocumentIsImported() throws Exception {
        watch();
        Files.writeString(folder.resolve("ticket.pdf"), "%PDF-1.7");
        assertEquals(List.of("ticket.pdf"), nextImport());
    }

    @Test
    void aZipWithoutItsEndIsNotImportedAndOtherKindsAreNamed() throws Exception {
        watch();
        byte[] zip = zip();
        Files.write(folder.resolve("cut.zip"), Arrays.copyOf(zip, zip.length / 2));
        Files.write(folder.resolve("program.bin"), new byte[] {1, 2, 3, 0, 0, 9});
        assertEquals(State.INCOMPLETE, stateOf("cut.zip"));
        assertEquals(State.NOT_READ, stateOf("program.bin"));

        Files.write(folder.resolve("cut.zip"), zip);

        assertEquals(List.of("cut.zip"), nextImport());
    }

    @Test
    void aFileThatIsDeletedBeforeItIsImportedIsNotExpectedAnyMore() throws Exception {
        watch();
        Files.write(folder.resolve("cut.zip"), Arrays.copyOf(zip(), 20));
        assertEquals(State.INCOMPLETE, stateOf("cut.zip"));
        Files.delete(folder.resolve("cut.zip"));
        Files.write(folder.resolve("later.bin"), new byte[] {1, 2, 3, 0, 0, 9});
        assertEquals(State.NOT_READ, stateOf("later.bin"));

        List<WatchedFolder> folders =
                await(bus.ask(FolderApi.LIST, new FolderApi.ListWatched(OWNER))).folders();
        assertEquals(
                List.of("later.bin"),
                folders.getFirst().files().stream().map(FolderApi.NewFile::path).toList());
    }

    @Test
    void aFolderThatWasLeftIsNotWatched() throws Exception {
        watch();
        await(bus.ask(FolderApi.LEAVE, new FolderApi.LeaveFolder(OWNER, folder.toString())));
        assertEquals(
                List.of(),
                await(bus.ask(FolderApi.LIST, new FolderApi.ListWatched(OWNER))).folders());
        Assertions.assertThrows(
                FaultException.class,
                () -> await(bus.ask(
                        FolderApi.WATCH,
                        new FolderApi.WatchFolder(
                                OWNER, folder.resolve("missing").toString(), List.of(), Optional.empty()))));
    }
}
