package datapunk.lake.media;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.IndexPriority;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.ingest.IngestModule;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.monitor.MonitorModule;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.pg.Database;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Emails are located after the word index has caught up, or as soon as somebody opens one. */
class ScanPriorityIT {
    private static final String EMAIL = """
            From: ada@example.org
            To: me@example.org
            Date: Fri, 1 May 2020 09:00:00 +0000
            Subject: Garden

            The tulips are flowering.
            """;

    @Test
    void theScanPausesUntilAFileIsRequested(@TempDir Path folder) throws IOException {
        String url = TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())))
                .url();
        Vertx vertx = Vertx.vertx();
        Bus bus = Bus.of(vertx);
        List<LakeModule> modules = List.of(
                new MonitorModule(vertx, bus),
                new StoreModule(vertx, bus, new StoreConfig(url, 2, true, StoreConfig.LocalFiles.NONE)),
                new IngestModule(vertx, bus, folder, () -> Long.MAX_VALUE),
                new MediaModule(vertx, bus, new MediaConfig(url, FileStores.temporary(folder), "", true, 0)));
        bus.answer(ImmichApi.FIND, _ -> Future.succeededFuture(new ImmichApi.Found(Optional.empty())));
        try {
            modules.forEach(module -> module.start().await());
            Owner owner = bus.ask(
                            StoreApi.CREATE_ACCOUNT,
                            new StoreApi.CreateAccount(
                                    "ada", new Sha256().add("ada").hex()))
                    .await()
                    .owner();
            bus.indexPriority().claim(owner);
            var input = new IngestApi.InputPath(Files.writeString(folder.resolve("a.eml"), EMAIL), "a.eml", false);
            bus.ask(IngestApi.START, new IngestApi.StartImport(owner, List.of(input), false, false))
                    .await();
            BooleanSupplier isLocating =
                    () -> bus.ask(MediaApi.STATUS, new MediaApi.ReadStatus(owner, Optional.empty()))
                            .await()
                            .locating();
            Await.until("the pause", ScanPriorityIT::isAnyThreadPaused);
            assertTrue(isLocating.getAsBoolean());

            var item = new MediaApi.Item(owner, new ItemId(0, UUID.randomUUID()));
            FaultException pending = assertThrows(
                    FaultException.class, () -> bus.ask(MediaApi.OPEN, item).await());
            assertEquals("media-pending", pending.fault().code());
            assertFalse(bus.indexPriority().isClaimed(owner));
            Await.until("the end of the scan", () -> !isLocating.getAsBoolean());
        } finally {
            modules.reversed().forEach(module -> module.stop().await());
            vertx.close().await();
        }
    }

    private static boolean isAnyThreadPaused() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(IndexPriority.class.getName())
                        && frame.getMethodName().equals("await"));
    }
}
