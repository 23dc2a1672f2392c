package datapunk.lake.formats.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MailEncodingsTest {
    private static final String DATE = "Mon, 1 Mar 2021 10:00:00 +0100";
    private static final String HEADERS =
            "From: mira@example.org\nTo: osk@example.net\nDate: " + DATE + "\nMessage-ID: <1@x>\n";
    private static final String NAME = "Счёт Łódź 写真.pdf";

    /** The mail has one character for each byte. */
    private static CollectingSink read(String mail, ReadOptions options) {
        assertEquals(FormatReader.CERTAIN, new EmlReader().certainty(ContentHead.ofLatin1(mail)), mail);
        return CollectingSink.of(new EmlReader(), mail.getBytes(StandardCharsets.ISO_8859_1), options);
    }

    private static ItemRecord mail(String mail) {
        return read(mail, ReadOptions.NONE).only(ObservationKind.MESSAGE);
    }

    private static String raw(String text, String charset) {
        return new String(text.getBytes(Charset.forName(charset)), StandardCharsets.ISO_8859_1);
    }

    private static void assertDecodes(String expected, String label, String hex) {
        String base64 = Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
        ItemRecord mail =
                mail(HEADERS + "Subject: =?" + label + "?B?" + base64 + "?=\nContent-Type: text/plain; charset=" + label
                        + "\nContent-Transfer-Encoding: base64\n\n" + base64 + "\n");
        assertEquals(expected, mail.texts().body(), label);
        assertEquals(expected, mail.texts().title(), label);
    }

    private static void assertFileName(String expected, String header) {
        String attributes = mail(HEADERS + "Content-Type: multipart/mixed; boundary=b\n\n--b\n"
                        + "Content-Type: text/plain; charset=koi8-r\n\nHello\n--b\n" + header + "\n\nx\n--b--\n")
                .attributes();
        assertTrue(attributes.contains("\"name\":\"" + expected + "\""), header + " " + attributes);
    }

    private static Span at(String time) {
        return Span.at(Instant.parse("2021-03-01T" + time + ":00Z").toEpochMilli());
    }

    @Test
    void labelsMeanWhatTheyMeanInBrowsers() {
        assertDecodes("’€–“”", "iso-8859-1", "9280969394");
        assertDecodes("€ğ", "latin5", "80f0");
        assertDecodes("明天見，我們說話", "gb2312", "c3f7ccecd28aa3acced28283d566d492");
        assertDecodes("5€", "GBK", "3580");
        assertDecodes("똠방", "ks_c_5601-1987", "8c63b9e6");
        assertDecodes("①髙", "Shift_JIS", "8740fbfc");
        assertDecodes("①あ", "EUC-JP", "ada1a4a2");
        assertDecodes("①あ", "ISO-2022-JP", "1b24422d2124221b2842");
        assertDecodes("中€", "big5", "a4a4a3e1");
        assertDecodes("שלום", "iso-8859-8-i", "f9ece5ed");
        assertDecodes("ไ€", "tis-620", "e480");
        assertDecodes("Café", "macintosh", "4361668e");
        assertDecodes("Ŋŵ", "utf-16", "feff014a0175");
        assertDecodes("Ŋ", "iso-8859-10", "af");
        assertDecodes("ŵ", "iso-8859-14", "f0");
        assertDecodes(
                "1+1 ≠ 日本語.",
                "utf-7",
                HexFormat.of().formatHex("1+-1 +ImA +ZeVnLIqe-.".getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void fileNamesAreReadInEveryEncoding() {
        String disposition = "Content-Disposition: attachment;";
        String word = "=?UTF-8?B?0KHRh9GR0YIgxYHDs2TFuiDlhpnnnJ8ucGRm?=";
        assertFileName(NAME, disposition + " filename=\"" + word + "\"");
        assertFileName(NAME, disposition + " filename=" + word);
        assertFileName(NAME, "Content-Type: application/pdf; name=\"" + word + "\"");
        assertFileName(NAME, disposition + " filename=\"" + raw(NAME, "UTF-8") + "\"");
        assertFileName(
                NAME,
                disposition + " filename*0=\"" + word.substring(0, 20) + "\";\n filename*1=\"" + word.substring(20)
                        + "\"");
        assertFileName("写真.pdf", disposition + " filename=\"__.pdf\"; filename*=UTF-8'ja'%E5%86%99%E7%9C%9F.pdf");
        assertFileName(
                "写真 1+1%.pdf",
                disposition + " filename*1*=%99%E7%9C%9F;\n filename*0*=utf-8''%E5%86; filename*2=\" 1+1%.pdf\"");
        assertFileName("Счёт.pdf", disposition + " FILENAME*=windows-1251''%D1%F7%B8%F2.pdf");
        assertFileName("Счёт.pdf", disposition + " filename=\"" + raw("Счёт.pdf", "KOI8-R") + "\"");
        assertFileName("a; \\\"b\\\".pdf", disposition + " filename=\"a; \\\"b\\\".pdf\"; size=1");
    }

    @Test
    void aGuessedEncodingIsReportedAndCanBeReplaced() {
        String mail = HEADERS + "\n" + raw("Дача у озера", "windows-1251");
        assertTrue(read(mail, ReadOptions.NONE).assumptions.getFirst().contains("Windows-1252"));
        CollectingSink asked = read(mail, ReadOptions.NONE.withEncoding(Charset.forName("windows-1251")));
        assertEquals("Дача у озера", asked.only(ObservationKind.MESSAGE).texts().body());
        assertEquals(List.of(), asked.assumptions);
    }

    @Test
    void anyHeaderNameOfRfc5322IsAllowed() {
        for (String name : List.of("X-example.org-MailScanner", "X-$a/b+c#(d)", "X-Old ", "X-" + "long".repeat(25))) {
            assertEquals(
                    "Hello",
                    mail(name + ": 1\n" + HEADERS + name + ": 2\n\nHello")
                            .texts()
                            .body());
        }
        assertEquals(
                at("09:00"),
                mail("From: a@example.org\nDate: " + DATE + "\n\nHello").span());
    }

    @Test
    void appleMailFilesAreUnwrapped() {
        String mail = HEADERS + "\nSee you there.\n";
        String trailer = "<?xml version=\"1.0\"?>\n<plist version=\"1.0\"><dict/></plist>\n";
        CollectingSink whole = read(mail.length() + "       \n" + mail + trailer, ReadOptions.NONE);
        assertEquals(
                "See you there.", whole.only(ObservationKind.MESSAGE).texts().body());
        assertEquals(mail(mail).key(), whole.only(ObservationKind.MESSAGE).key());
        assertEquals(List.of(), whole.partial);
        assertEquals(
                1,
                read((mail.length() - 5) + "\n" + mail + trailer, ReadOptions.NONE)
                        .partial
                        .size());
        assertEquals(
                1,
                read((mail.length() + 5) + "\n" + mail, ReadOptions.NONE)
                        .partial
                        .size());
    }

    @Test
    void zoneNamesAreApplied() {
        assertEquals(at("00:00"), mail(HEADERS.replace("+0100", "AEST")).span());
        assertEquals(at("02:00"), mail(HEADERS.replace("+0100", "+0800 CST")).span());
        assertEquals(at("09:00"), mail(HEADERS.replace("+0100", "(CET)")).span());
        CollectingSink ambiguous = read(HEADERS.replace("+0100", "IST"), ReadOptions.NONE);
        assertEquals(at("04:30"), ambiguous.only(ObservationKind.MESSAGE).span());
        assertTrue(ambiguous.assumptions.getFirst().contains("IST"));
        String received = "Received: by mx; Mon, 1 Mar 2021 08:00:20 +0000\n";
        assertEquals(
                at("08:00"), mail(received + HEADERS.replace("+0100", "IST")).span());
    }

    @Test
    void aDateWithoutAZoneIsWallClockTime() {
        String mail = HEADERS.replace(" +0100", "");
        assertEquals(at("10:00"), mail(mail).span());
        assertTrue(mail(mail).attributes().contains("\"utcAssumed\":true"));
        CollectingSink asked = read(mail, ReadOptions.NONE.withZone(ZoneId.of("Asia/Tokyo")));
        assertEquals(at("01:00"), asked.only(ObservationKind.MESSAGE).span());
    }
}
