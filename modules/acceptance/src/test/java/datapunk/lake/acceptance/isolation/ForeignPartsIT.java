package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.sample.PdfWriter;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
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
    private static final Set<String> LOCATIONS = Set.of("47.1234", "Zqvenue");

    private static final String CHAT = """
            20/04/2019, 09:15 - Holm: Zqchat
            20/04/2019, 09:16 - Holm: location: https://maps.google.com/?q=47.1234,8.5678
            20/04/2019, 09:17 - Holm: Zqmeet at https://www.google.com/maps/place/Zqvenue/@47.1234,8.5678,17z
            20/04/2019, 09:18 - Holm: sent.qif (file attached)
            """;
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

    private void load(Path archive, String... without) {
        lake.awaitEnd(lake.client.startImport(List.of(archive), List.of(without), Map.of()));
        lake.settle();
    }

    private static Set<String> findMarks(String text) {
        return new TreeSet<>(
                MARK.matcher(text).results().map(MatchResult::group).toList());
    }

    /** Checks what a key reads, and which words match in its searches. */
    private String assertReads(List<Set<String>> marks, String... kinds) {
        String key = keys.createKey(List.of(kinds));
        Set<String> expected = findMarks(marks.toString());
        assertEquals(expected, findMarks(keys.readEverything(key)));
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
        load(archive, "money");
        String stored = keys.select("i::text", "stored_item i") + " " + keys.select("text", "document_text");
        assertEquals(findMarks(List.of(PLAIN, LOCATIONS).toString()), findMarks(stored));

        load(archive);
        saveNote(writeTable("Zqdiary"));
        String narrow = assertReads(List.of(PLAIN), "chats", "documents", "mail");
        String withMoney = assertReads(List.of(PLAIN, STATEMENTS), "money", "chats", "documents", "mail");
        assertReads(List.of(PLAIN, LOCATIONS), "places", "chats", "documents", "mail");
        assertEquals(JsonObject.of("chat", 4, "document", 1, "message", 1, "note", 1), countRecords(narrow));
        assertEquals(
                JsonObject.of("chat", 4, "document", 5, "message", 1, "note", 1, "payment", 1),
                countRecords(withMoney));
        JsonObject whole = keys.call(lake.key(), "search", JsonObject.of("kinds", List.of("chat", "note", "message")));
        assertEquals(7, whole.getJsonArray("results").size());
        assertEquals(Set.of("Zqpdf"), findMarks(findTexts(lake.key(), "Zqpdf").toString()));
        assertOnlyTheOwnerReadsTheSecretsOfANote(narrow);
    }
}
