package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.sample.PdfWriter;
import datapunk.lake.testkit.TestXmp;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A statement needs money and a shared location needs places, in whatever record they lie. */
@Tag("integrity")
class ForeignPartsIT {
    private static final Pattern MARK = Pattern.compile("Zq[a-z]+|47\\.1234");
    private static final Set<String> PLAIN = Set.of("Zqbody", "Zqchat", "Zqmeet", "Zqnote", "Zqplant");
    private static final Set<String> STATEMENTS =
            Set.of("Zqattached", "Zqcard", "Zqdiary", "Zqinline", "Zqmailed", "Zqpdf", "Zqsent", "Zqshort");
    private static final Set<String> LOCATIONS = Set.of("47.1234", "Zqcafe", "Zqinn", "Zqpin", "Zqvenue");

    private static final String CHAT = """
            20/04/2019, 09:15 - Holm: Zqchat
            20/04/2019, 09:16 - Holm: location: https://maps.google.com/?q=47.1234,8.5678
            20/04/2019, 09:17 - Holm: Zqmeet at https://www.google.com/maps/place/Zqvenue/@47.1234,8.5678,17z
            20/04/2019, 09:18 - Holm: sent.qif (file attached)
            20/04/2019, 09:19 - Holm: Zqcafe, Nord.loc.vcf (file attached)
            Zqcafe, Nord.loc.vcf
            20/04/2019, 09:20 - Holm: Zqinn.loc.vcf (file attached)
            """;
    private static final String PIN = "BEGIN:VCARD\nVERSION:3.0\nFN:%s\n%s\nEND:VCARD\n";
    private static final String POSITION = """
            <GPSLatitude xmlns="http://ns.adobe.com/exif/1.0/">35,40.8N</GPSLatitude>
            <GPSLongitude xmlns="http://ns.adobe.com/exif/1.0/">139,45.6E</GPSLongitude>""";
    private static final String NOTEBOOK = """
            <en-export><note><title>Bank</title><created>20190420T100000Z</created><content><![CDATA[<en-note>
            <div>Zqnote</div><div>is about</div><div>the bank</div><table><tr><td>Date</td><td>Amount</td><td>Payee</td></tr>
            <tr><td>2019-04-01</td><td>-3.50</td><td>Kiosk</td></tr><tr><td>2019-04-02</td><td>-4.50</td><td>Zqinline</td></tr>
            </table></en-note>]]></content><resource><data encoding="base64">TABLE</data><mime>text/csv</mime>
            <resource-attributes><file-name>bank.csv</file-name></resource-attributes></resource></note></en-export>""";
    private static final String EMAIL = """
            From: bank@example.org
            Message-ID: <1@example.org>
            Date: 20 Apr 2019 09:00:00 +0000
            Subject: April
            Content-Type: multipart/mixed; boundary=b

            --b
            Content-Type: text/plain

            Zqbody
            --b
            Content-Type: text/csv
            Content-Disposition: attachment; filename=april.csv

            TABLE--b--
            """;

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final KeyReader keys = new KeyReader(lake);

    @TempDir
    Path folder;

    private static String writeTable(String payee) {
        return "Date,Description,Amount\n2019-04-02," + payee + ",2.50\n2019-04-03,Baker,1.20\n";
    }

    private Path writeArchive() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        Map.of(
                        "chat/WhatsApp Chat with Holm.txt",
                        CHAT,
                        "chat/sent.qif",
                        "!Type:Bank\nD04/20/2019\nT-9.90\nPZqsent\n^\n",
                        "chat/Zqcafe, Nord.loc.vcf",
                        PIN.formatted("Zqcafe @ Nord", "item1.URL:http://maps.apple.com/?ll=47.1234\\,8.5678"),
                        "chat/Zqinn.loc.vcf",
                        PIN.formatted("Zqinn", "ADR:;;Zqpin 3;;;;"),
                        "Notes.enex",
                        NOTEBOOK.replace(
                                "TABLE",
                                Base64.getEncoder()
                                        .encodeToString(writeTable("Zqattached").getBytes(UTF_8))),
                        "april.eml",
                        EMAIL.replace("TABLE", writeTable("Zqmailed")),
                        "card.csv",
                        writeTable("Zqcard"),
                        // Only its proposal shows that this may be a statement.
                        "short.csv",
                        "Kiedy;Opis;Kwota\n03.04.2019;Zqshort;-650,00\n",
                        // It gets a proposal too, but nothing in it speaks of money.
                        "plants.csv",
                        "Date,Plant,Height\n2019-04-02,Zqplant,10.00\n2019-04-03,Bean,12.25\n2019-04-05,Bean,14.71\n")
                .forEach((name, text) -> files.put(name, text.getBytes(UTF_8)));
        files.put("april.pdf", PdfWriter.write("Bank statement\n02 Apr Zqpdf 12.50 987.50"));
        return Files.write(folder.resolve("export.zip"), MediaLake.zip(ZipEntry.DEFLATED, files));
    }

    private String load(Path archive, String... without) {
        JsonObject ended = lake.awaitEnd(lake.client.startImport(List.of(archive), List.of(without), Map.of()));
        lake.settle();
        return ended.getString("id");
    }

    private List<String> listKeptStatements(Optional<String> importId) {
        JsonObject kept = lake.client.countRemoval("money", importId).getJsonObject("keptStatements");
        assertEquals(kept.getJsonArray("files").size(), kept.getInteger("count"));
        return kept.getJsonArray("files").stream()
                .map(file -> ((JsonObject) file).getString("path").replaceFirst(".*/", ""))
                .sorted()
                .toList();
    }

    private void assertRemovingMoneyNamesTheStatementsThatStay(Path archive) {
        assertEquals(List.of("april.pdf", "bank.csv", "card.csv", "short.csv"), listKeptStatements(Optional.empty()));
        try (var program = new LakeProgram(lake.dataFolder(), lake.database().url())) {
            String account =
                    lake.database().queryText("select name from account where shard_key = " + lake.readAccountId());
            LakeProgram.assertPrints(
                    0,
                    "4 documents that may be statements stay too.",
                    program.run("remove", "money", "--yes", "--account", account));
            String id = lake.client
                    .countRemoval("money", Optional.empty())
                    .getJsonObject("keptStatements")
                    .getJsonArray("files")
                    .getJsonObject(0)
                    .getString("id");
            LakeProgram.assertPrints(0, "", program.run("items", "delete", id, "--yes", "--account", account));
            LakeProgram.assertPrints(
                    0,
                    "stay as files",
                    program.run("import", archive.toString(), "--without", "money", "--account", account));
        }
        assertEquals(3, listKeptStatements(Optional.empty()).size());
    }

    private static Set<String> findMarks(String text) {
        return new TreeSet<>(
                MARK.matcher(text).results().map(MatchResult::group).toList());
    }

    /** Checks what a key reads, and which words match in its searches. */
    private String assertReads(List<Set<String>> marks, String... kinds) {
        String key = keys.createKey(List.of(kinds));
        Set<String> expected = findMarks(marks.toString());
        assertEquals(expected, findMarks(keys.readEverything(key) + keys.call(key, "list_people", JsonObject.of())));
        for (String mark : findMarks(List.of(PLAIN, STATEMENTS, LOCATIONS).toString())) {
            JsonObject found = keys.call(key, "search", JsonObject.of("query", '"' + mark + '"'));
            assertEquals(expected.contains(mark), !found.getJsonArray("results").isEmpty(), mark);
        }
        return key;
    }

    private void saveNote(String text) {
        var note = JsonObject.of("kind", "set-note", "subject", "day", "date", "2019-04-20", "text", text);
        String request = JsonObject.of("corrections", List.of(note)).encode();
        MemberLake.json(201, new MemberLake(lake).send(lake.key(), "POST", "/api/corrections", request));
    }

    /** Reads the whole texts of the results of a search through the API. */
    private List<String> findTexts(String key, String word) {
        return read(key, "/api/search?mode=words&q=" + word).getJsonArray("results").stream()
                .map(hit -> read(key, "/api/search/record?id=" + ((JsonObject) hit).getString("id")))
                .map(record -> record.getString("text"))
                .toList();
    }

    private JsonObject read(String key, String path) {
        return MemberLake.json(200, new MemberLake(lake).send(key, "GET", path, ""));
    }

    private void assertOnlyTheOwnerReadsTheSecretsOfANote(String narrow) {
        String typed = "Zqown Kontonummer 1029384756\nSite | User | Password\nshop.example | ida | Zqsecret";
        saveNote(typed);
        assertEquals(List.of(typed), findTexts(lake.key(), "1029384756"));
        String wide = keys.createKey(
                Stream.of(KindGroup.values()).map(KindGroup::code).sorted().toList());
        for (String key : List.of(narrow, wide)) {
            assertEquals(List.of("Zqown Kontonummer •••4756\n•••"), findTexts(key, "Zqown"));
            assertEquals(List.of(), findTexts(key, "1029384756"));
            assertEquals(List.of(), findTexts(key, "Zqsecret"));
            String everything = keys.readEverything(key);
            assertFalse(everything.contains("Zqsecret") || everything.contains("1029384756"), everything);
        }
    }

    private Object countRecords(String key) {
        return keys.call(key, "get_statistics", JsonObject.of()).getJsonObject("records");
    }

    @Test
    void anImportWithoutMoneyAndAKeyWithoutTheKindGetTheRestOfEachRecord() throws IOException {
        Path archive = writeArchive();
        String first = load(archive, "money");
        assertEquals(List.of("april.pdf"), listKeptStatements(Optional.of(first)));
        String stored = keys.select("i::text", "stored_item i") + " " + keys.select("text", "document_text");
        assertEquals(findMarks(List.of(PLAIN, LOCATIONS).toString()), findMarks(stored));

        load(archive);
        saveNote(writeTable("Zqdiary"));
        String narrow = assertReads(List.of(PLAIN), "chats", "contacts", "documents", "mail");
        String withMoney = assertReads(List.of(PLAIN, STATEMENTS), "money", "chats", "documents", "mail");
        assertReads(List.of(PLAIN, LOCATIONS), "places", "chats", "documents", "mail");
        assertEquals(JsonObject.of("chat", 6, "document", 1, "message", 1, "note", 1), countRecords(narrow));
        assertEquals(
                JsonObject.of("chat", 6, "document", 5, "message", 1, "note", 1, "payment", 1),
                countRecords(withMoney));
        JsonObject whole = keys.call(lake.key(), "search", JsonObject.of("kinds", List.of("chat", "note", "message")));
        assertEquals(9, whole.getJsonArray("results").size());
        assertEquals(Set.of("Zqpdf"), findMarks(findTexts(lake.key(), "Zqpdf").toString()));
        assertOnlyTheOwnerReadsTheSecretsOfANote(narrow);
        assertRemovingMoneyNamesTheStatementsThatStay(archive);
    }

    private Path writeFiles(String name, Map<String, String> texts, Map<String, byte[]> others) throws IOException {
        Map<String, byte[]> files = new TreeMap<>(others);
        texts.forEach((path, text) -> files.put(path, text.getBytes(UTF_8)));
        return Files.write(folder.resolve(name), MediaLake.zip(ZipEntry.DEFLATED, files));
    }

    /** The photos have their times only from their names. The second has a position in Tokyo from its sidecar. */
    private Path writeTimesWithoutZones() throws IOException {
        Map<String, byte[]> photos = new TreeMap<>();
        for (int second : List.of(1, 2)) {
            var jpeg = new ByteArrayOutputStream();
            ImageIO.write(new BufferedImage(8 * second, 8, BufferedImage.TYPE_INT_RGB), "jpeg", jpeg);
            photos.put("IMG_20190420_12000" + second + ".jpg", jpeg.toByteArray());
        }
        return writeFiles(
                "clocks.zip",
                Map.of(
                        "IMG_20190420_120002.jpg.xmp",
                        TestXmp.packet(POSITION),
                        "me.ics",
                        "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nDTSTART:20190420T120003\nSUMMARY:Tea\nEND:VEVENT\nEND:VCALENDAR\n",
                        "tea.eml",
                        "From: holm@example.org\nDate: 20 Apr 2019 12:00:04\nMessage-ID: <2@example.org>\nSubject: Tea\n\nNow\n",
                        "chat/WhatsApp Chat with Holm.txt",
                        "20/04/2019, 12:00 - Holm: old.mbox (file attached)\n20/04/2019, 12:00 - Holm: Read it\n",
                        "chat/old.mbox",
                        "From ida@example.org Wed Feb  2 09:00:00 2011\nFrom: ida@example.org\nDate: 2 Feb 2011 09:00:00 +0000\nMessage-ID: <3@example.org>\nSubject: Old\n\nHi\n"),
                photos);
    }

    private List<Integer> listYears(String... kinds) {
        return keys
                .call(keys.createKey(List.of(kinds)), "get_statistics", JsonObject.of())
                .getJsonArray("years")
                .stream()
                .map(year -> ((JsonObject) year).getInteger("year"))
                .toList();
    }

    @Test
    void timesTellNoZoneWithoutPlacesAndTheFilesOfChatsAddNoDaysWithoutChats() throws IOException {
        load(writeTimesWithoutZones());
        String key = keys.createKey(List.of("photos", "appointments", "mail", "chats"));
        String before = keys.readEverything(key);

        String points = IntStream.range(0, 24)
                .mapToObj("2019-04-20T%02d:00:00Z,35.68,139.76\n"::formatted)
                .collect(Collectors.joining("", "time,latitude,longitude\n", ""));
        load(Files.writeString(folder.resolve("points.csv"), points));

        JsonObject day = JsonObject.of("date", "2019-04-20", "zone", "UTC");
        assertAll(
                () -> assertEquals(before, keys.readEverything(key)),
                () -> assertEquals(Collections.nCopies(6, "12"), listHours(keys.call(key, "get_day", day))),
                () -> assertEquals(Collections.nCopies(6, "03"), listHours(keys.call(lake.key(), "get_day", day))),
                () -> assertEquals(List.of(2019), listYears("places", "mail")),
                () -> assertEquals(List.of(2019, 2011), listYears("chats", "places", "mail")));
    }

    private static List<String> listHours(JsonObject day) {
        return day.getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .filter(item -> item.containsKey("id"))
                .map(item -> item.getString("start").substring(11, 13))
                .toList();
    }
}
