package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.alerts.LakeProcess.VirtualClock;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.pg.Database;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;

/** A new database, a webhook and a clock for each test. */
abstract class AlertTestCase {
    final VirtualClock clock = new VirtualClock();
    final TestDatabase database = TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));

    @AutoClose
    final Inbox inbox = new Inbox();

    @TempDir
    Path folder;

    /** A process without alerts. Processes with the same host share a data folder. */
    LakeProcess process(String host) throws IOException {
        return new LakeProcess(database.url(), folder.resolve(host), clock);
    }

    UUID startImport(LakeProcess lake, String name, String content) throws IOException {
        Path file = Files.writeString(folder.resolve(name), content);
        var start =
                new IngestApi.StartImport(LakeProcess.OWNER, List.of(new InputPath(file, name, false)), false, false);
        return lake.ask(IngestApi.START, start).id();
    }

    /** Imports a file, and checks how that ends. */
    UUID load(LakeProcess lake, String name, String content, Ledger.Status expected) throws IOException {
        UUID id = startImport(lake, name, content);
        assertEquals(expected, awaitEnd(lake, id));
        return id;
    }

    /** Imports the start of a ZIP archive, as an interrupted download leaves it. */
    UUID failImport(LakeProcess lake, String name) throws IOException {
        return load(lake, name, "PK\3\4" + name, Ledger.Status.FAILED);
    }

    static Ledger.Status awaitEnd(LakeProcess lake, UUID id) {
        Supplier<Ledger.Status> status =
                () -> lake.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(LakeProcess.OWNER, id))
                        .status();
        LakeProcess.await("the import has ended", () -> !status.get().isUnfinished());
        return status.get();
    }

    /** A track with valid points, and others whose latitude is out of range. */
    static String gpx(int valid, int invalid) {
        return IntStream.range(0, valid + invalid)
                .mapToObj(i -> "<trkpt lat=\"%s\" lon=\"12.57\"><time>%s</time></trkpt>"
                        .formatted(i < valid ? "55.67" : "95.1", Instant.ofEpochSecond(1_700_000_000L + 60L * i)))
                .collect(Collectors.joining(
                        "", "<gpx xmlns=\"http://www.topografix.com/GPX/1/1\"><trk><trkseg>", "</trkseg></trk></gpx>"));
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
