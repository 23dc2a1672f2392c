package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.testkit.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chats, plays and posts that a lake without their readers kept as documents, or refused, are converted when they are read again. */
@Tag("integrity")
class ChatRereadingIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final Set<String> FORMATS = Set.of("whatsapp", "meta-messages", "sms-backup", "telegram");

    @TempDir
    private Path folder;

    @Test
    void documentsAndRefusedFilesBecomeMessages() throws Exception {
        Path zip = folder.resolve("WhatsApp Chat - Hikers.zip");
        try (var out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry("_chat.txt"));
            Files.copy(SAMPLES.resolve("whatsapp.txt"), out);
        }
        Path unpacked = Files.createDirectory(folder.resolve("chats"));
        Files.copy(SAMPLES.resolve("meta-messages.json"), unpacked.resolve("message_1.json"));
        Files.copy(SAMPLES.resolve("telegram.json"), unpacked.resolve("result.json"));
        Path alone = Files.copy(SAMPLES.resolve("sms-backup.xml"), folder.resolve("sms.xml"));

        TestDatabase database = rereadWith(FORMATS, List.of(zip, unpacked, alone), 3);

        assertEquals("22 22", database.queryText("select count(*) || ' ' || count(parent) from item"));
    }

    @Test
    void documentsBecomePlaysAndPosts() throws Exception {
        Path unpacked = Files.createDirectory(folder.resolve("exports"));
        List<String> names = List.of(
                "spotify.json",
                "listenbrainz.lines.json",
                "lastfm-json.json",
                "lastfm-csv.csv",
                "netflix-activity.csv",
                "x-archive.js",
                "x-archive.likes.js",
                "facebook-posts.json",
                "instagram-posts.json");
        var formats = new HashSet<>(Set.of("netflix-history"));
        for (String name : names) {
            Files.copy(SAMPLES.resolve(name), unpacked.resolve(name));
            formats.add(name.substring(0, name.indexOf('.')));
        }
        Path alone = Files.copy(SAMPLES.resolve("netflix-history.csv"), folder.resolve("history.csv"));

        TestDatabase database = rereadWith(formats, List.of(unpacked, alone), names.size() + 1);

        assertEquals("22", database.queryText("select count(distinct (t, id)) from item"));
    }

    @Test
    void removedDocumentsAreConvertedOnlyWhenTheyAreRestored() throws Exception {
        Files.copy(SAMPLES.resolve("whatsapp.txt"), folder.resolve("hidden.txt"));
        Files.copy(SAMPLES.resolve("telegram.json"), folder.resolve("deleted.json"));
        TestDatabase database = RealLake.newDatabase();
        Function<String, RemovalApi.Selection> select = title -> new RemovalApi.Selection(
                RealLake.OWNER,
                List.of(new ItemId(
                        ItemId.NO_TIME,
                        UUID.fromString(
                                database.queryText("select id from stored_item where title = '" + title + "'")))),
                ZoneId.of("UTC"));
        UUID id;
        try (var lake = new RealLake(database, readersWithout(FORMATS), Clock.systemUTC())) {
            id = lake.load(folder).id();
            lake.ask(RemovalApi.HIDE, select.apply("hidden.txt"));
            lake.ask(
                    RemovalApi.DELETE,
                    new RemovalApi.Delete(select.apply("deleted.json"), OriginalsPolicy.KEEP, false, false));
        }
        try (var lake = new RealLake(database)) {
            lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, id, false, Set.of()));
            Ledger ledger = lake.awaitEnd();
            assertEquals("0", database.queryText("select count(*) from item"));
            assertTrue(ledger.files().getFirst().message().orElseThrow().contains("were not converted"));
            lake.ask(RemovalApi.RESTORE, select.apply("hidden.txt"));
            lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, ledger.id(), false, Set.of()));
            lake.awaitEnd();
            assertEquals(
                    "whatsapp",
                    database.queryText(
                            "select string_agg(distinct feed, ',') from item i join stream s on s.id = i.stream"));
        }
    }

    private static FormatReaders readersWithout(Set<String> formats) {
        return new FormatReaders(FormatReaders.standard().all().stream()
                .filter(reader -> !formats.contains(reader.format()))
                .toList());
    }

    /** Imports files without the readers of these formats, and reads them again with all. */
    private static TestDatabase rereadWith(Set<String> formats, List<Path> files, int documents) throws Exception {
        TestDatabase database = RealLake.newDatabase();

        try (var lake = new RealLake(database, readersWithout(formats), Clock.systemUTC())) {
            for (Path file : files) {
                lake.load(file);
            }
            assertEquals(String.valueOf(documents), database.queryText("select count(*) from item"));
        }

        try (var lake = new RealLake(database, FormatReaders.standard(), Clock.systemUTC())) {
            var found = lake.ask(IngestApi.LIST_REREADABLE, new IngestApi.ListRereadable(RealLake.OWNER))
                    .imports();
            assertEquals(files.size(), found.size());
            for (var one : found) {
                lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, one.id(), false, Set.of()));
                lake.awaitEnd();
            }
        }
        return database;
    }
}
