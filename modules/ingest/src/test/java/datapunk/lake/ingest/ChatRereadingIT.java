package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.testkit.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
    void documentsAndRefusedFilesBecomePlaysAndPosts() throws Exception {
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

        TestDatabase database = rereadWith(formats, List.of(unpacked, alone), names.size());

        assertEquals("22", database.queryText("select count(distinct (t, id)) from item"));
    }

    /** Imports files without the readers of these formats, and reads them again with all. */
    private static TestDatabase rereadWith(Set<String> formats, List<Path> files, int documents) throws Exception {
        TestDatabase database = RealLake.newDatabase();
        var earlier = new FormatReaders(FormatReaders.standard().all().stream()
                .filter(reader -> !formats.contains(reader.format()))
                .toList());
        try (var lake = new RealLake(database, earlier, Clock.systemUTC())) {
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
