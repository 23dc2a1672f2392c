package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.model.ElementNames;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Read options and the masking switch replace the earlier reading of a file, on a real database. */
@Tag("integrity")
class ReadOptionsIT {
    private static final FormatReaders READERS = FormatReaders.standard();
    private static final String TIMES =
            "select string_agg(to_char(time at time zone 'UTC', 'MM-DD HH24:MI'), ', ' order by time) from fix";

    private final TestDatabase database = RealLake.newDatabase();

    private static Path zip(Path file, Map<String, String> entries) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var entry : new TreeMap<>(entries).entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    private static void start(RealLake lake, Path file, Map<String, String> options) throws Exception {
        var input = new IngestApi.InputPath(file, String.valueOf(file.getFileName()), false);
        lake.ask(
                IngestApi.START,
                new IngestApi.StartImport(
                        RealLake.OWNER,
                        List.of(input),
                        false,
                        true,
                        Set.of(),
                        new FileOptions(options, Optional.empty())));
    }

    private static Ledger reread(RealLake lake, UUID id, FileOptions options) throws Exception {
        lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, id, false, Set.of(), options));
        return lake.awaitEnd();
    }

    private static int rereadable(RealLake lake) throws Exception {
        return lake.ask(IngestApi.LIST_REREADABLE, new IngestApi.ListRereadable(RealLake.OWNER))
                .imports()
                .size();
    }

    private String query(String sql) throws Exception {
        return database.queryText(sql);
    }

    @Test
    void optionsReplaceTheEarlierReadingAndStayWithTheFile(@TempDir Path folder) throws Exception {
        Path file = zip(
                folder.resolve("t.zip"),
                Map.of(
                        "a.csv",
                        "time,lat,lon\n03/04/2021 12:00,48.1,11.5\n",
                        "b.csv",
                        "time,lat,lon\n05/06/2021 12:00,48.2,11.5\n"));
        try (var lake = new RealLake(database)) {
            Ledger first = lake.load(file);
            Ledger.FileLine line = first.files().getLast();
            assertEquals(Ledger.Status.DONE, line.status());
            assertFalse(line.partial());
            assertTrue(line.message().orElseThrow().matches(".*assumed day first.*assumed UTC.*"));
            assertEquals("04-03 12:00, 06-05 12:00", query(TIMES));

            start(lake, file, Map.of("zone", "asia/tokyo"));
            Ledger second = lake.awaitEnd();
            assertEquals("04-03 03:00, 06-05 03:00", query(TIMES));

            Ledger third =
                    reread(lake, second.id(), new FileOptions(Map.of("dateOrder", "mdy"), Optional.of("t.zip!/b.csv")));
            assertEquals("04-03 03:00, 05-06 03:00", query(TIMES));
            assertEquals(
                    Map.of("zone", "Asia/Tokyo", "dateOrder", "mdy", "encoding", "auto"),
                    third.files().getLast().options());
            assertEquals(Optional.empty(), third.files().getLast().message());

            lake.load(file);
            Ledger last = reread(lake, first.id(), FileOptions.NONE);
            assertEquals("04-03 03:00, 05-06 03:00", query(TIMES), "without options nothing changes");

            reread(lake, last.id(), new FileOptions(Map.of("zone", "auto"), Optional.empty()));
            assertEquals("04-03 12:00, 05-06 12:00", query(TIMES));
            badOptionsAreNamed(lake, file, third.id());
        }
    }

    private static void badOptionsAreNamed(RealLake lake, Path file, UUID id) throws Exception {
        for (String name : List.of("zone", "dateOrder", "encoding")) {
            FaultException refused = assertThrows(FaultException.class, () -> start(lake, file, Map.of(name, "Mars")));
            assertEquals("option-invalid", refused.fault().code());
            assertTrue(refused.fault().detail().contains("\"Mars\""));
        }
        var elsewhere = new FileOptions(Map.of("zone", "UTC"), Optional.of("c.csv"));
        assertEquals(
                "option-invalid",
                assertThrows(FaultException.class, () -> reread(lake, id, elsewhere))
                        .fault()
                        .code());

        String point = "<trkpt lat='1' lon='2'><time>2020-01-01T00:00:00Z</time><ele>%d</ele></trkpt>";
        Path gpx = Files.writeString(
                file.resolveSibling("a.gpx"),
                "<gpx><trk><trkseg>" + point.formatted(1) + point.formatted(2) + "</trkseg></trk></gpx>");
        start(lake, gpx, Map.of("dateOrder", "mdy"));
        Ledger ledger = lake.awaitEnd();
        assertTrue(ledger.message().orElseThrow().startsWith("--date-order had no effect"));
        assertEquals(1, ledger.files().getFirst().elements().get(ElementNames.REPEATED_FIXES));
    }

    @Test
    void rereadRepairsAFileThatWasRefused(@TempDir Path folder) throws Exception {
        Path table = Files.writeString(folder.resolve("t.dat"), "time,lat,lon\n2021-04-03T10:00:00Z,48.1,11.5\n");
        UUID id;
        try (var lake = new RealLake(
                database, new FormatReaders(List.of(READERS.lastResort().orElseThrow())), Clock.systemUTC())) {
            Ledger refused = lake.load(table);
            assertEquals(Ledger.Status.FAILED, refused.status());
            id = refused.id();
        }
        try (var lake = new RealLake(database)) {
            assertEquals(1, rereadable(lake));
            reread(lake, id, FileOptions.NONE);
            assertEquals("04-03 10:00", query(TIMES));
            assertEquals(0, rereadable(lake));
        }
    }

    @Test
    void optionsAndTheCountOfSecretsSurviveAKill(@TempDir Path folder) throws Exception {
        var table = new StringBuilder("time,lat,lon,note\n");
        for (int i = 0; i < 10_000; i++) {
            table.append(LocalDateTime.of(2021, 7, 3, 12, 0).plusSeconds(i)).append(",48.1,11.5,");
            table.append(i % 100 == 0 ? "password: hunter2\n" : "\n");
        }
        Path file = Files.writeString(folder.resolve("track.csv"), table);
        var halfway = new CountDownLatch(1);
        var killed = new CountDownLatch(1);
        var readers = new FormatReaders(
                List.of(new StallingReader(READERS.named("csv").orElseThrow(), 7000, halfway, killed)));
        var dying = new RealLake(database, readers, Clock.systemUTC());
        start(dying, file, Map.of("zone", "+02:00"));
        halfway.await();
        dying.kill();
        killed.countDown();
        assertEquals("true", query("select (checkpoint between 1 and 7000)::text from import_file"));

        try (var lake = new RealLake(database)) {
            assertEquals(
                    OptionalLong.of(100), lake.awaitEnd().files().getFirst().masked());
            assertEquals(
                    "10000 10:00:00 12:46:39",
                    query(
                            "select concat_ws(' ', count(*), min(time at time zone 'UTC')::time, max(time at time zone 'UTC')::time) from fix"));
        }
    }

    @Test
    void rereadFollowsTheMaskingSwitchInBothDirections(@TempDir Path folder) throws Exception {
        Path file = zip(folder.resolve("notes.zip"), Map.of("wifi.txt", "Wifi password: hunter2\nMy PIN is 4711.\n"));
        UUID id;
        try (var lake = new RealLake(database)) {
            Ledger ledger = lake.load(file);
            id = ledger.id();
            assertEquals(OptionalLong.of(2), ledger.files().getLast().masked());
            assertEquals(0, rereadable(lake));
        }
        for (boolean mask : new boolean[] {false, true}) {
            try (var lake = new RealLake(database, READERS, Clock.systemUTC(), new FileWalker(READERS)::walk, mask)) {
                assertEquals(1, rereadable(lake));
                Ledger ledger = reread(lake, id, FileOptions.NONE);
                id = ledger.id();
                assertEquals(
                        OptionalLong.of(mask ? 2 : 0), ledger.files().getLast().masked());
                assertEquals(
                        mask ? "1 0" : "1 1",
                        query(
                                "select count(*) || ' ' || count(*) filter (where i::text like '%hunter2%') from item i"));
                assertEquals(0, rereadable(lake));
            }
        }
    }
}
