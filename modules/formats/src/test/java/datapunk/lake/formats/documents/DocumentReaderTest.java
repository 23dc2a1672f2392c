package datapunk.lake.formats.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DocumentReaderTest {
    private static final String DOCUMENTS = "in.bin!/* (document)";

    @TempDir
    Path folder;

    private static CollectingSink documents(Object... files) {
        return RecordingVisitor.of(TestArchives.zip(files)).sinks.get(DOCUMENTS);
    }

    private static ItemRecord document(String name, Object content) {
        return documents("Takeout/x/" + name, content).only(ObservationKind.DOCUMENT);
    }

    private static void assertText(String type, String text, String name, Object content) {
        ItemRecord document = document(name, content);
        assertTrue(document.attributes().contains("\"type\":\"" + type + "\""), document.attributes());
        assertEquals(text, document.texts().body());
    }

    @Test
    void whatNobodyReadsIsKeptByNameWithItsText() {
        ItemRecord document = document("letter.txt", "Dear Ada,\nall is well.\n");
        assertEquals("letter.txt", document.texts().title());
        assertEquals("Dear Ada,\nall is well.", document.texts().body());
        assertEquals(
                "{\"path\":\"Takeout/x/letter.txt\",\"type\":\"text/plain\",\"bytes\":23,\"content hashes\":"
                        + "[\"x72036ab8d9ff7609cbe3c65ab40f3940\",\"xa5264744bbb9a0c5610c6a4e9e5488ea\","
                        + "\"x417d5b506a29a9b6f9b9ac88425d206c\"]}",
                document.attributes());
    }

    @Test
    void theTextIsTakenWhereThatIsEasy() {
        assertText("text/html", "Title Hello & all", "a.html", "<html><title>Title</title><p>Hello &amp; all</p>");
        assertText("application/json", "{\"a\":1}", "a.json", "{\"a\":1}");
        assertText("application/xml", "<a>b</a>", "a.xml", "<a>b</a>");
        assertText("text/csv", "a;b\n1;2\n3;4", "a.csv", "a;b\n1;2\n3;4\n");
        assertText("application/pdf", "", "a.pdf", "%PDF-1.7 text");
        assertText("application/octet-stream", "", "a.bin", new byte[] {1, 2, 3, 0, 5});
        assertText("inode/x-empty", "", "empty", "");
        assertText("text/plain", "Müller", "old.txt", "Müller".getBytes(StandardCharsets.ISO_8859_1));
        assertText("text/plain", "Müller", "wide.txt", "\uFEFFMüller".getBytes(StandardCharsets.UTF_16LE));
    }

    @Test
    void officeDocumentsAreNoArchivesButTexts() {
        byte[] word = TestArchives.zip(
                "[Content_Types].xml",
                "<x/>",
                "word/document.xml",
                "<w:p><w:r><w:t>Dear &amp; good</w:t></w:r></w:p><w:p><w:t>Ada</w:t></w:p>");
        assertText(
                "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
                "Dear & good\nAda",
                "a.docx",
                word);
        byte[] open = TestArchives.storedZip(
                "mimetype", "application/vnd.oasis.opendocument.text", "content.xml", "<text:p>Hello</text:p>");
        assertText("application/vnd.oasis.opendocument.text", "Hello", "a.odt", open);
    }

    @Test
    void longTextsAreCut() {
        String text = "ä".repeat(DocumentText.LONGEST + 10);
        assertEquals(
                DocumentText.LONGEST, document("long.txt", text).texts().body().length());
    }

    @Test
    void filesWithNothingButSecretsHaveNoText() {
        for (String secret : List.of(
                "name,url,username,password,note\nx,https://x.example,ada,hunter2,\n",
                "{\"Autofill\":[{\"name\":\"card\",\"value\":\"4111111111111111\"}]}",
                "[{\"domain\":\".x.example\",\"name\":\"sid\",\"value\":\"abc\",\"path\":\"/\"}]",
                "otpauth://totp/Example:ada?secret=JBSWY3DPEHPK3PXP\n",
                "# Netscape HTTP Cookie File\n.x.example\tTRUE\t/\tTRUE\t0\tsid\tabc\n",
                "-----BEGIN OPENSSH PRIVATE KEY-----\nabc\n",
                "<WifiConfigStoreData><string name=\"PreSharedKey\">&quot;x&quot;</string></WifiConfigStoreData>",
                "network={\n\tssid=\"home\"\n\tpsk=\"abcdefgh\"\n}\n")) {
            ItemRecord document = document("secrets", secret);
            assertEquals("", document.texts().body(), secret);
            assertTrue(document.attributes().contains("\"secret\":true"), document.attributes());
        }
    }

    @Test
    void allDocumentsOfAnArchiveAreOneContentThatGrowsOldWithAnyReader() {
        RecordingVisitor visitor = RecordingVisitor.of(TestArchives.zip("a/1.txt", "one", "b/2.txt", "two"));
        assertEquals(
                List.of("in.bin", DOCUMENTS),
                visitor.items.stream().map(ContentInfo::path).toList());
        assertEquals(2, visitor.sinks.get(DOCUMENTS).counted("files"));
        assertEquals(FormatReaders.standard().version(), visitor.items.getLast().version());
    }

    @Test
    void whatSaysNothingOfItsOwnIsOnlyCounted() {
        CollectingSink sink = documents(
                "Keep/a.html",
                "<html>a</html>",
                "Keep/a.json",
                "{}",
                "Keep/.DS_Store",
                "\0\0\0\1Bud1\0",
                "Keep/b.html",
                "b");
        assertEquals(4, sink.counted("files"));
        assertEquals(
                List.of("a.json", "b.html"),
                sink.items().stream().map(item -> item.texts().title()).toList());
    }

    private RecordingVisitor readAlone(String name, Object content) throws IOException {
        var visitor = new RecordingVisitor();
        Path file = Files.write(
                folder.resolve(name), content instanceof byte[] bytes ? bytes : TestArchives.text(content.toString()));
        new FileWalker(FormatReaders.standard()).walk(file, name, visitor);
        return visitor;
    }

    @Test
    void aDocumentOnItsOwnIsTheSameAsInAnArchive() throws IOException {
        Map<String, Object> files = Map.of(
                "a.pdf",
                "%PDF-1.7",
                "a.rtf",
                "{\\rtf1 Hello}",
                "a.txt",
                "Make an encrypted backup.",
                "a.csv",
                "item;price\ntea;2\n",
                "a.doc",
                new byte[] {(byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0},
                "a.docx",
                TestArchives.zip("word/", "", "word/numbering.xml", "<a/>", "word/document.xml", "<a/>"),
                "a.pptx",
                TestArchives.zip("ppt/theme/theme1.xml", "<a/>", "ppt/presentation.xml", "<a/>"),
                "a.odt",
                TestArchives.zip("content.xml", "<a/>", "META-INF/", "", "META-INF/manifest.xml", "<a/>"));
        for (var file : files.entrySet()) {
            ItemRecord alone = readAlone(file.getKey(), file.getValue()).all().only(ObservationKind.DOCUMENT);
            assertEquals(document(file.getKey(), file.getValue()).id(), alone.id(), file.getKey());
        }
    }

    @Test
    void aTextThatBeginsWithABracketIsADocument() throws IOException {
        for (String text : List.of(
                "[Draft] Dear Ada",
                "[Home](https://example.org)",
                "<3 you",
                "[1] Smith",
                "[ ] Buy tea",
                "[2024-05-01] Rain",
                "{name}, welcome",
                "<ada> hello",
                "<!-- toc -->\n# Plan",
                "<p align=\"center\">Plan</p>",
                "[",
                "[[Plan]]" + " and more".repeat(900))) {
            for (String name : List.of("a.txt", "a.md")) {
                assertEquals(
                        text,
                        readAlone(name, "\uFEFF" + text)
                                .all()
                                .only(ObservationKind.DOCUMENT)
                                .texts()
                                .body());
                assertText("text/plain", text, name, text);
            }
        }
        String json = "[" + "{\"a\":true},".repeat(900) + "1]";
        assertText("application/json", json, "a.txt", json);
        assertText("application/json", "{}\n{}", "a.log", "{}\n{}");
        assertText("application/xml", "<a>b</a>", "a", "<a>b</a>");
        assertText("text/html", "Not found", "a.csv", "<!DOCTYPE html>Not found");
    }

    @Test
    void otherFilesOnTheirOwnAreRefused() throws IOException {
        Map<String, Object> files = Map.of(
                "Records.json",
                "Not found",
                "empty.txt",
                "",
                "install",
                "#!/bin/sh",
                "a.csv",
                "latitude,time\n52.1,12:00\n52.2,12:01\n",
                "passwords.csv",
                "url,username,password\na,b,c\n",
                "Backups.txt",
                "Your Timeline backups are encrypted",
                "a.jar",
                TestArchives.zip("META-INF/MANIFEST.MF", "x"));
        for (var file : files.entrySet()) {
            assertInstanceOf(
                    Outcome.Failed.class,
                    readAlone(file.getKey(), file.getValue()).outcome(file.getKey()),
                    file.getKey());
        }
    }

    @Test
    void aFolderNamedWordDoesNotMakeAnOfficeFile() {
        byte[] letter = TestArchives.storedZip("word/document.xml", "<a/>");
        assertEquals(
                2,
                documents("word/a.docx", letter, "word/settings.xml", "<a/>")
                        .items()
                        .size());
    }

    @Test
    void aTextWithAnUnknownExtensionIsRefusedAndTheSentenceSaysHowToKeepIt() {
        RecordingVisitor visitor = RecordingVisitor.of(TestArchives.text("Today, I read.\n"));
        String why = assertInstanceOf(Outcome.Failed.class, visitor.outcome("in.bin"))
                .why();
        assertTrue(
                why.startsWith(
                        "This is a text file in an unsupported format. To store it as a document, import it inside a"),
                why);
        assertEquals(0, visitor.all().records.size());
    }
}
