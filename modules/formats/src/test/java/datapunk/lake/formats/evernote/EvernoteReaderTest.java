package datapunk.lake.formats.evernote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TemporaryFolders;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.Workspace;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.hash.AttributeId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EvernoteReaderTest {
    private static final byte[] SAMPLE = SampleFiles.of("evernote");
    private static final String CREATED = "<created>20240601T100000Z</created>";

    private static CollectingSink read(byte[] bytes) {
        return CollectingSink.of(new EvernoteReader(), bytes);
    }

    private static byte[] wrap(String notes) {
        return TestArchives.text("<en-export>" + notes + "</en-export>");
    }

    private static String attach(String name, String type, byte[] bytes) {
        return "<resource><data encoding=\"base64\">" + Base64.getMimeEncoder().encodeToString(bytes) + "</data><mime>"
                + type + "</mime><resource-attributes><file-name>" + name
                + "</file-name></resource-attributes></resource>";
    }

    private static List<String> listTexts(CollectingSink sink) {
        return sink.items(ObservationKind.NOTE).stream()
                .map(note -> note.texts().title() + "|" + note.texts().body())
                .toList();
    }

    @Test
    void aNoteHasItsTextTagsPositionAndAttachment() {
        CollectingSink sink = read(SAMPLE);
        ItemRecord note = sink.items(ObservationKind.NOTE).getFirst();
        ItemRecord document = sink.only(ObservationKind.DOCUMENT);

        assertEquals(
                "Lighthouse & ferry|Book the ferry to Föhr\n[x] Boots\n[ ] Map\n[x] Ask for the tides",
                listTexts(sink).getFirst());
        assertEquals(TimestampParser.millis("2024-06-01T10:00:00Z"), note.span().start());
        assertEquals(Optional.of(Shape.point(8.25, 54.5)), note.shape());
        assertEquals(List.of("https://example.org/ferry"), note.texts().links());
        assertEquals("The catamaran leaves at eight.", document.texts().body());
        assertEquals(
                "{'author':'Robin','updated':'20240601T110000Z','labels':[{'name':'coast'},{'name':'summer 2024'}],"
                        + "'attachments':[{'name':'timetable.txt','type':'text/plain','bytes':30,'document':'"
                        + AttributeId.format(document.id()) + "'}]}",
                note.attributes().replace('"', '\''));
    }

    @Test
    void notesOfOneSecondStayApartAndAnEditKeepsTheKey() {
        List<ItemRecord> notes = read(SAMPLE).items(ObservationKind.NOTE);

        assertNotEquals(notes.getFirst().id(), notes.getLast().id());
        assertEquals(
                notes.getFirst().id(),
                read(wrap("<note><title>Renamed</title>" + CREATED + "</note>"))
                        .only(ObservationKind.NOTE)
                        .id());
    }

    @Test
    void aTableOfPasswordsIsLeftOut() {
        CollectingSink sink = read(wrap("""
                <note><title>Logins</title><content><![CDATA[<en-note><div>Ours</div><table>
                <tr><td><div>Site</div></td><td><div>Username</div></td><td><div>Password</div></td></tr>
                <tr><td><a href="https://shop.example">Shop</a></td><td>ida</td><td>Tr0ub4dor</td></tr></table>
                <table><tr><td>Milk</td></tr></table></en-note>]]></content></note>"""));

        assertEquals(List.of("Logins|Ours\nMilk"), listTexts(sink));
    }

    @Test
    void encryptedTextIsLeftOutAndReported() {
        CollectingSink sink = read(SAMPLE);
        CollectingSink whole =
                read(wrap("<note><title>A</title><content encoding=\"base64:aes\">RU5D</content></note>"));

        assertEquals("Safe|The code is [encrypted]", listTexts(sink).getLast());
        assertEquals(List.of("A|"), listTexts(whole));
        for (CollectingSink one : List.of(sink, whole)) {
            assertEquals(1, one.counted("encryptedTexts"));
            assertTrue(one.assumptions.getFirst().contains("encrypted"));
        }
    }

    @Test
    void contentMayBeEscapedOrInlineAndBrokenMarkupLosesNoOtherNote() {
        CollectingSink sink = read(wrap("""
                <note><title>R&D < 3</title><content>&lt;en-note>a &amp;lt; b&lt;/en-note></content></note>
                <note><title>Inline</title><content><en-note><div>a &lt;b><b></div></en-note></content>
                <!-- <note> --><note><title/><content><![CDATA[<en-note></note>a]]]]><![CDATA[>b</en-note>]]></content></note>
                <note><content><![CDATA[<en-note><![CDATA[Nested]]></en-note> ]]></content></note>
                """));

        assertEquals(List.of("R&D < 3|a < b", "Inline|a <b>", "|a]]>b", "|Nested"), listTexts(sink));
        assertEquals(List.of(), sink.partial);
    }

    @Test
    void tooMuchTextOrMarkupIsCutAndReported() {
        CollectingSink sink = read(wrap("<note><content><![CDATA[" + "a".repeat(7 << 20) + "]]></content></note>"
                + "<note><content><![CDATA[First" + "<br>".repeat(300_000) + "Last]]></content></note>"));

        assertEquals(List.of("|" + "a".repeat(1_000_000), "|First"), listTexts(sink));
        assertEquals(2, sink.counted("texts_cut"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<title>One</title><content><![CDATA[Text</content>\n  <created>20240101T100000Z</created>",
                "<title><![CDATA[One</title><content>Text</content><created>20240101T100000Z</created>",
                "<title>One</title><created>20240101T100000Z</created><content><![CDATA[Text",
                "<title>One</title><content>Text</content><application-data><![CDATA[x</application-data><created>20240101T100000Z</created>",
                "<title>One</title><created>20240101T100000Z</created><content>Text</content><!-- x"
            })
    void aSectionThatIsNotClosedEndsWithItsNote(String first) {
        CollectingSink sink = read(wrap("<note>" + first
                + "</note>\n<note><title>Two</title><content><![CDATA[<!-- -->More]]></content></note>"));

        assertEquals(List.of("One|Text", "Two|More"), listTexts(sink));
        assertEquals(1, sink.counted("notesWithoutDate"));
        assertTrue(sink.assumptions.contains(
                "Some notes have markup that is not closed, and were read as far as possible."));
    }

    @Test
    void noEntityIsResolved() {
        CollectingSink sink = read(
                TestArchives.text(
                        "<!DOCTYPE en-export [<!ENTITY own \"expanded\">]><en-export><note><title>&own;</title></note></en-export>"));

        assertEquals(List.of("&own;|"), listTexts(sink));
    }

    @Test
    void everyCutIsReportedAndEveryNoteIsStoredOrRejected() {
        for (int length = 0; length < SAMPLE.length - 1; length++) {
            CollectingSink sink = read(Arrays.copyOf(SAMPLE, length));

            assertTrue(sink.partial.getFirst().contains("truncated"));
            assertEquals(
                    sink.counted("notes"),
                    listTexts(sink).size()
                            + sink.reasons().stream()
                                    .filter(reason -> reason.startsWith("cut-off"))
                                    .count());
        }
    }

    @Test
    void aDamagedAttachmentIsRejectedAndItsNoteKept() {
        CollectingSink sink = read(wrap("<note><title>A</title><resource><data>QU*JD</data></resource></note>"));

        assertEquals(List.of("attachment-damaged data"), sink.reasons());
        assertEquals(1, sink.records.size());
    }

    @Test
    void picturesBecomePhotosUnlessTheyAreSmallAndClipped() {
        String picture = attach("", "image/png", SampleFiles.all().get("photo.png"));
        String clip = "<note-attributes><source>web.clip7</source></note-attributes>";

        CollectingSink own = read(wrap("<note>" + CREATED + picture + "</note>"));
        CollectingSink clipped = read(wrap("<note>" + CREATED + clip + picture + "</note>"));

        assertEquals("attachment.png", own.only(ObservationKind.MEDIA).texts().title());
        assertEquals(1, clipped.records.size());
        assertEquals(1, clipped.counted("clippedPictures"));
    }

    @Test
    void largeAndSmallAttachmentsAreExtractedUnchangedAndLeaveNoFile(@TempDir Path folder) throws IOException {
        Map<String, ByteBuffer> expected = new LinkedHashMap<>();
        var note = new StringBuilder("<note>");
        for (int size : new int[] {3_000_001, 1, 1_500_002, 65_536}) {
            byte[] bytes = new byte[size];
            new Random(size).nextBytes(bytes);
            expected.put(".._" + size, ByteBuffer.wrap(bytes));
            note.append(attach("../" + size, "application/octet-stream", bytes));
        }
        Path spool = folder.resolve("spool");
        var workspace = new Workspace(
                () -> new TemporaryFolders.SystemFolder(Files.createDirectory(spool)), Workspace.FileOpener.NONE);
        var in = new ByteArrayInputStream(wrap(note + "</note>"));
        Map<String, ByteBuffer> found = new LinkedHashMap<>();

        new EvernoteReader()
                .extract(
                        new Content(in, -1, "", _ -> false, true, ReadOptions.NONE, "", workspace, false),
                        (name, bytes) -> found.put(name, ByteBuffer.wrap(bytes.readAllBytes())));

        assertEquals(expected, found);
        assertFalse(Files.exists(spool));
    }
}
