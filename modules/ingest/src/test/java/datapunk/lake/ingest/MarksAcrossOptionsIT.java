package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.testkit.TestDatabase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whatever the options of a re-read, the lake shows exactly the records that the user has not removed. The test knows a
 * record by its number in the file, and reads the file itself to learn which IDs to expect.
 */
@Tag("integrity")
class MarksAcrossOptionsIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final FormatReaders READERS = FormatReaders.standard();
    private static final List<Map<String, String>> OPTIONS = List.of(
            options("auto", "auto", "auto"), options("Europe/Berlin", "mdy", "windows-1251"),
            options("Europe/Athens", "dmy", "windows-1252"), options("Asia/Dhaka", "mdy", "utf-8"));

    /**
     * Their only option is the encoding, and their keys are the source's own IDs or times. The last four are read by the
     * same classes as photos and CSV files.
     */
    private static final Set<String> NOT_COVERED = Set.of(
            "amazon-orders",
            "google-fit-daily",
            "google-youtube-comments",
            "google-youtube-lists",
            "home-assistant",
            "samsung-health-csv",
            "strava-export",
            "sound",
            "video",
            "xlsx",
            "bank-xlsx");

    private record Sample(String name, FormatReader reader, String latin1) {
        byte[] bytes() {
            return latin1.getBytes(StandardCharsets.ISO_8859_1);
        }

        List<ItemId> read(Map<String, String> options) {
            List<ItemId> ids = new ArrayList<>();
            try {
                reader.read(
                        new Content(new ByteArrayInputStream(bytes()), "files/" + name, _ -> false)
                                .with(ReadOptions.parse(supported(options))),
                        new IdSink(ids));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return ids;
        }

        private Map<String, String> supported(Map<String, String> options) {
            return reader.options().stream()
                    .collect(Collectors.toMap(ReadOptions.Option::key, one -> options.getOrDefault(one.key(), "auto")));
        }

        boolean dependsOnOptions() {
            List<List<ItemId>> all = OPTIONS.stream().map(this::read).toList();
            return Set.copyOf(all).size() > 1
                    && all.stream().map(List::size).distinct().count() == 1;
        }
    }

    private record IdSink(List<ItemId> ids) implements Sink {
        @Override
        public void record(SourceRecord record) {
            if (record instanceof ItemRecord item) {
                ids.add(new ItemId(
                        item.kind().hasFixedTime() ? item.span().start().orElse(ItemId.NO_TIME) : ItemId.NO_TIME,
                        item.id()));
            }
        }

        @Override
        public void count(String name, long count) {}

        @Override
        public void reject(String reason, String field, long position, String fragment) {}

        @Override
        public void partial(String why) {}
    }

    private static Map<String, String> options(String zone, String order, String encoding) {
        return Map.of("zone", zone, "dateOrder", order, "encoding", encoding, "account", zone);
    }

    /** The samples whose IDs depend on an option, if necessary after their zones and their encoding were taken away. */
    private static List<Sample> findSamples() throws IOException {
        List<Sample> samples = new ArrayList<>();
        try (var files = Files.list(SAMPLES)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                FormatReader reader =
                        READERS.named(name.substring(0, name.indexOf('.'))).orElseThrow();
                if (!reader.options().isEmpty()) {
                    String text = Files.readString(file, StandardCharsets.ISO_8859_1)
                            .replace("15.06.2024", "05.06.2024")
                            .replaceAll("28(?=\\.04\\.2024|'2024)|(?<=\"04/)21", "08")
                            .replaceAll("^Konto;.*|^!Account[^!]*", "")
                            .replaceAll("L..ngengrad", "Longitude")
                            .replaceAll("Lighthouse,At sunset,[^,]*", "Café,,https://www.google.com/maps/place/Cafe");
                    String zoneless = text.replaceAll(
                            "(?<=\\d:\\d\\d|\\.\\d{3}|T\\d{6})(Z| ?[+-]\\d\\d:?\\d\\d)| (UTC|GMT|CES?T|MESZ)\\b|\"date_unixtime\": ?\"\\d+\",",
                            "");
                    int body = text.indexOf('\n') + 1;
                    String accented = text.substring(0, body)
                            + text.substring(body).replaceAll("(?<=[ ,:;\"][A-Z][a-z]{2,9})\\b(?![-:=]| \\d)", "é");
                    Stream.of(zoneless, accented, text)
                            .map(one -> new Sample(name, reader, one))
                            .filter(one -> reader.certainty(new ContentHead(one.bytes()).named(name)) > 0
                                    && one.dependsOnOptions())
                            .findFirst()
                            .ifPresent(samples::add);
                }
            }
        }
        return samples;
    }

    /** Equal records an hour or a swapped date apart, which take each other's IDs when an option changes. */
    private static List<Sample> writeTwins() {
        var chat = new StringBuilder();
        var plays = new StringBuilder("Title,Date\n");
        for (int i = 0; i < 9; i++) {
            plays.append("\"Twin\",\"0%d/0%d/2021\"\n".formatted(1 + i / 3, 1 + i % 3));
            for (int hour = 10; hour < 14; hour++) {
                chat.append("0%d/0%d/2021, %d:00 - Ada: ok\n".formatted(1 + i / 3, 1 + i % 3, hour));
            }
        }
        return List.of(
                new Sample(
                        "WhatsApp Chat with Ada.txt", READERS.named("whatsapp").orElseThrow(), chat.toString()),
                new Sample(
                        "NetflixViewingHistory.csv",
                        READERS.named("netflix-history").orElseThrow(),
                        plays.toString()));
    }

    private static List<ItemId> read(List<Sample> samples, Map<String, String> options) {
        return samples.stream().flatMap(sample -> sample.read(options).stream()).toList();
    }

    private static Set<ItemId> list(TestDatabase database, String table) {
        return database.queryText("select coalesce(string_agg(mail_millis(t) || ' ' || id, chr(10)), '') from " + table)
                .lines()
                .map(line -> line.replace(String.valueOf(Long.MIN_VALUE), String.valueOf(ItemId.NO_TIME))
                        .split(" ", -1))
                .map(cells -> new ItemId(Long.parseLong(cells[0]), UUID.fromString(cells[1])))
                .collect(Collectors.toSet());
    }

    private static List<String> readStates(TestDatabase database, List<Sample> samples, Map<String, String> options) {
        Set<ItemId> shown = list(database, "item");
        Set<ItemId> hidden = list(database, "hidden_item");
        return samples.stream()
                .flatMap(sample -> sample.read(options).stream()
                        .map(id -> sample.name()
                                + (shown.contains(id) ? " shown" : hidden.contains(id) ? " hidden" : " deleted")))
                .toList();
    }

    private static RemovalApi.Selection select(List<ItemId> ids) {
        return new RemovalApi.Selection(RealLake.OWNER, ids, ZoneId.of("UTC"));
    }

    /** Hides or deletes a quarter of the shown records of each file, and at least one of a complete file. */
    private static void removeSome(RealLake lake, List<List<ItemId>> files, Set<ItemId> shown, Random random)
            throws Exception {
        List<ItemId> chosen = new ArrayList<>();
        for (List<ItemId> file : files) {
            List<ItemId> left =
                    new ArrayList<>(file.stream().filter(shown::contains).toList());
            Collections.shuffle(left, random);
            chosen.addAll(left.subList(0, (left.size() + (left.size() == file.size() ? 3 : 2)) / 4));
        }
        Collections.shuffle(chosen, random);
        int half = chosen.size() / 2;
        lake.ask(RemovalApi.HIDE, select(chosen.subList(0, half)));
        lake.ask(
                RemovalApi.DELETE,
                new RemovalApi.Delete(select(chosen.subList(half, chosen.size())), OriginalsPolicy.KEEP, false, false));
    }

    @Test
    void everyRecordKeepsItsStateThroughAnySequenceOfOptions(@TempDir Path temporary) throws Exception {
        Path folder = Files.createDirectory(temporary.resolve("files"));
        var random = new Random(Long.getLong("seed", 1));
        List<Sample> samples = findSamples();
        samples.addAll(writeTwins());
        Set<String> others = READERS.all().stream()
                .filter(reader -> !reader.options().isEmpty())
                .map(FormatReader::format)
                .collect(Collectors.toCollection(TreeSet::new));
        samples.forEach(sample -> others.remove(sample.reader().format()));
        assertEquals(NOT_COVERED, others);
        for (Sample sample : samples) {
            Files.write(folder.resolve(sample.name()), sample.bytes());
        }
        List<Map<String, String>> sequence = new ArrayList<>(OPTIONS.subList(1, OPTIONS.size()));
        Collections.shuffle(sequence, random);
        sequence.add(2, OPTIONS.getFirst());
        sequence.add(sequence.getFirst());
        TestDatabase database = RealLake.newDatabase();
        try (var lake = new RealLake(database)) {
            UUID id = lake.load(folder).id();
            Map<String, String> options = OPTIONS.getFirst();
            assertEquals(
                    List.of(),
                    readStates(database, samples, options).stream()
                            .filter(state -> !state.endsWith("shown"))
                            .toList());
            for (Map<String, String> next : sequence) {
                Map<String, String> current = options;
                removeSome(
                        lake,
                        samples.stream().map(sample -> sample.read(current)).toList(),
                        list(database, "item"),
                        random);
                List<String> expected = readStates(database, samples, options);
                lake.ask(
                        IngestApi.REREAD,
                        new IngestApi.RereadImport(
                                RealLake.OWNER, id, false, Set.of(), new FileOptions(next, Optional.empty())));
                Ledger ledger = lake.awaitEnd();
                assertEquals(Optional.empty(), ledger.message());
                assertIterableEquals(expected, readStates(database, samples, next), options + " to " + next);
                assertTrue(read(samples, next).containsAll(list(database, "stored_item")));
                id = ledger.id();
                options = next;
            }
            List<String> expected = readStates(database, samples, options).stream()
                    .map(state -> state.replace(" hidden", " shown"))
                    .toList();
            lake.ask(
                    RemovalApi.RESTORE,
                    select(
                            lake
                                    .ask(RemovalApi.LIST, new RemovalApi.ListRemoved(RealLake.OWNER, 0, 1000))
                                    .items()
                                    .stream()
                                    .filter(one -> !one.deleted())
                                    .map(RemovalApi.Removed::id)
                                    .toList()));
            assertIterableEquals(expected, readStates(database, samples, options));
        }
    }
}
