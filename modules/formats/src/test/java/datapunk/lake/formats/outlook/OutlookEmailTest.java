package datapunk.lake.formats.outlook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.mail.EmlReader;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.testkit.outlook.MsgWriter;
import datapunk.lake.testkit.outlook.OutlookItem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What becomes of an email's headers, texts and attachments. */
final class OutlookEmailTest {
    private static final String HEADERS = """
            Message-ID: <offer@example.org>
            From: Ada Holm <ada@example.org>
            To: ben@example.org,
             cy@example.org
            Date: Thu, 2 May 2019 10:30:00 +0200
            Subject: Offer
            Content-Type: text/plain; charset=iso-8859-1
            """;

    private static ItemRecord read(OutlookItem email) {
        return OutlookSamples.read(email).only(ObservationKind.MESSAGE);
    }

    private static String convert(OutlookItem email) throws IOException {
        return new String(
                OutlookSamples.extract(new MsgReader(), MsgWriter.write(email)).get("email.eml"),
                StandardCharsets.UTF_8);
    }

    private static OutlookItem withRichText(String rtf) {
        byte[] bytes = rtf.getBytes(StandardCharsets.US_ASCII);
        ByteBuffer uncompressed = ByteBuffer.allocate(16 + bytes.length)
                .put(8, "MELA".getBytes(StandardCharsets.US_ASCII))
                .put(16, bytes);
        return OutlookItem.create("IPM.Note", "").bytes(0x1009, uncompressed.array());
    }

    @Test
    void anEmailHasItsPeopleTimeAndFiles() {
        ItemRecord email = read(OutlookSamples.createEmail());

        assertEquals("Offer für Zoë", email.texts().title());
        assertEquals("The roof costs 900 €.", email.texts().body());
        assertEquals(
                List.of("Ada Holm <ada@example.org>", "Ben Kay <ben@example.org>", "Müller, Hans <hans@example.org>"),
                email.texts().people());
        assertEquals(
                Instant.parse("2019-05-02T08:30:00Z").toEpochMilli(),
                email.span().start().orElseThrow());
        assertTrue(email.attributes().contains("{\"name\":\"Offer May.txt\",\"type\":\"text/plain\",\"size\":9000}"));
        assertTrue(email.attributes().contains("{\"name\":\"Question.eml\",\"type\":\"message/rfc822\""));
    }

    @Test
    void itIsTheRecordOfItsOriginalWithOrWithoutAnId() {
        for (String headers : List.of(HEADERS, HEADERS.replaceFirst("Message-ID.*\n", ""))) {
            ItemRecord original = CollectingSink.of(new EmlReader(), headers + "\nThe roof\ncosts 900.\n")
                    .only(ObservationKind.MESSAGE);

            ItemRecord converted = read(OutlookItem.create("IPM.Note", "Offer")
                    .text(
                            0x7d,
                            "Microsoft Mail Internet Headers Version 2.0\r\n" + headers.replace("\n", "\r\n")
                                    + "\r\nFrom: part@example.org\r\n")
                    .time(0x39, "2019-05-02T08:30:02Z")
                    .text(0x42, "Holm, Ada")
                    .text(0x65, "/O=ACME/CN=ADA")
                    .text(0x1000, "The roof\r\ncosts 900.\r\n\0"));

            assertEquals(original.id(), converted.id());
            assertEquals(original.texts(), converted.texts());
        }
    }

    @Test
    void anExchangeAddressIsNeverShownAsAnAddress() {
        OutlookItem email =
                OutlookItem.create("IPM.Note", "").text(0x42, "Holm, Ada").text(0x65, "/O=ACME/CN=ADA@ACME.ORG");

        assertEquals(List.of("Holm, Ada"), read(email).texts().people());
        assertEquals(
                List.of("Holm, Ada <ada@acme.org>"),
                read(email.text(0x5d02, "ada@acme.org")).texts().people());
    }

    @Test
    void aDraftHasTheTimeOfItsSavingOrNone() {
        OutlookItem draft = OutlookItem.create("IPM.Note", "Draft").time(0x39, "4501-01-01T00:00:00Z");

        assertTrue(read(draft).span().start().isEmpty());
        assertEquals(
                1000,
                read(draft.time(0xe06, "1970-01-01T00:00:01Z")).span().start().orElseThrow());
    }

    @Test
    void eightBitTextIsInTheCodePageOfItsMessage() {
        byte[] subject = "Привет\0".getBytes(Charset.forName("windows-1251"));

        for (int[] hint : new int[][] {{0x3ffd, 1251}, {0x3fde, 20866}, {0x3ff1, 1049}}) {
            assertEquals(
                    "Привет",
                    read(OutlookItem.create("IPM.Note", "")
                                    .set(0x37, 0x1e, subject)
                                    .number(hint[0], hint[1]))
                            .texts()
                            .title());
        }
    }

    @Test
    void richTextGivesItsTextOrTheHtmlThatItWraps() throws IOException {
        OutlookItem plain = withRichText(
                "{\\rtf1\\ansi\\ansicpg1252{\\fonttbl{\\f0 Arial;}}{\\*\\generator X}Gr\\'fc\\'dfe\\par Ada}");
        OutlookItem html = withRichText(
                "{\\rtf1\\ansi\\fromhtml1{\\*\\htmltag84 <b>}\\htmlrtf {\\b only RTF\\htmlrtf0 Hello\\htmlrtf }\\htmlrtf0{\\*\\htmltag92 </b>}}");

        assertEquals("Grüße\nAda", read(plain).texts().body());
        assertEquals("Hello", read(html).texts().body());
        assertTrue(convert(html)
                .contains(Base64.getEncoder().encodeToString("<b>Hello</b>".getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void textCannotAddHeadersOrParts() throws IOException {
        String hostile = "x\r\nBcc: eve@example.org\r\n\r\n--=_mixed_0_=";
        OutlookItem email = OutlookItem.createEmail(hostile, "2020-01-01T00:00:00Z", hostile, hostile)
                .recipient(2, hostile, hostile)
                .categories(hostile)
                .attach(new OutlookItem()
                        .text(0x3707, hostile)
                        .text(0x370e, hostile)
                        .text(0x3712, hostile)
                        .bytes(0x3701, new byte[1]));

        assertFalse(convert(email).contains("\nBcc"));
        assertEquals(3, convert(email).split("\n--=_mixed_0_=", -1).length - 1);
    }

    @Test
    void aPictureCanBeFoundByItsIdOrElseItsName() throws IOException {
        String email = convert(OutlookItem.create("IPM.Note", "")
                .attach("1.jpg", new byte[1])
                .attach(new OutlookItem().text(0x3712, "logo@x").bytes(0x3701, new byte[1])));

        assertTrue(email.contains("\nContent-Location: 1.jpg\r\n") && email.contains("\nContent-ID: <logo@x>\r\n"));
    }

    @Test
    void aSignedEmailIsUnwrappedAndALinkIsCounted() {
        byte[] signed = "Content-Type: multipart/signed; boundary=s\r\n\r\n--s\r\n\r\nSigned text\r\n--s--\r\n"
                .getBytes(StandardCharsets.UTF_8);
        OutlookItem linked = OutlookItem.create("IPM.Note", "").attach(new OutlookItem().number(0x3705, 7));

        assertEquals(
                "Signed text",
                read(OutlookItem.create("IPM.Note.SMIME.MultipartSigned", "").attach("smime.p7m", signed))
                        .texts()
                        .body());
        assertEquals(1, OutlookSamples.read(linked).counted("attachments_without_file"));
    }

    @Test
    void aCutFileIsReportedAndAnOfficeDocumentIsNoItem() {
        byte[] file = MsgWriter.write(OutlookSamples.createEmail());
        byte[] document = new String(file, StandardCharsets.ISO_8859_1)
                .replace("_\0_\0n\0a\0", "W\0o\0r\0d\0")
                .getBytes(StandardCharsets.ISO_8859_1);

        assertTrue(CollectingSink.of(new MsgReader(), Arrays.copyOf(file, file.length / 2))
                .partial
                .getFirst()
                .contains("truncated"));
        assertEquals(0, new MsgReader().certainty(new ContentHead(document).named("letter.doc")));
        assertEquals(100, new MsgReader().certainty(new ContentHead(file).named("renamed")));
    }
}
