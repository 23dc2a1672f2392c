package datapunk.lake.testkit.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.testkit.outlook.MsgWriter;
import datapunk.lake.testkit.outlook.OutlookItem;
import datapunk.lake.testkit.outlook.RtfCompressor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The known kinds of such files, each as large as the other limits of its format allow. */
public final class HostileFiles {
    /** A little less than the MiB that is read of an email's texts, of its headers, and of the fields of a pass. */
    private static final int TEXT = 1_040_000;

    private static final int HALF = TEXT / 2;
    private static final String PASS_TYPE = "application/vnd.apple.pkpasses";
    private static final int RTF_BODY = 0x1009;

    private HostileFiles() {}

    /** Returns what creates each file, by its name. */
    public static Map<String, Supplier<byte[]>> list() {
        Map<String, Supplier<byte[]>> files = new LinkedHashMap<>();
        addMarkup(files);
        addMime(files);
        addPasses(files);
        addOutlook(files);
        addOthers(files);
        return files;
    }

    private static void addMarkup(Map<String, Supplier<byte[]>> files) {
        files.put(
                "package.eml",
                () -> createJsonEmail("{'@type':'ReservationPackage','provider':[" + fill("{'name':'p'},", HALF)
                        + "],'subReservation':[" + fill("{'@type':'Reservation'},", HALF) + "]}"));
        files.put(
                "id-references.eml",
                () -> createJsonEmail("{'@type':'Reservation','x':{'@id':'a'" + number(i -> ",'p" + i + "':1", HALF)
                        + "},'y':[" + fill("{'@id':'a'},", HALF) + "]}"));
        files.put(
                "item-references.eml",
                () -> createHtmlEmail("schema.org/Reservation" + fill("<i itemscope itemref=a></i>", HALF)
                        + "<div id=a>" + fill("<i itemprop=name>x</i>", HALF)));
        files.put(
                "shared-text.eml",
                () -> createJsonEmail("{'@type':'Reservation','reservationId':'" + fill("a.", HALF)
                        + "','reservationFor':[" + fill("1,", HALF / 8) + "]}"));
        files.put(
                "most-bookings.eml",
                () -> createJsonEmail(number(
                        i -> "{'@type':'EventReservation','startDate':'2024-05-04','reservationId':" + i + "}",
                        65_000)));
        files.put(
                "too-many-bookings.eml",
                () -> createJsonEmail(number(i -> "{'@type':'Reservation','reservationId':" + i + "}", TEXT)));
        files.put(
                "spaces.eml",
                () -> createJsonEmail("{'@type':'Reservation','reservationId':'R1','x':a" + fill(" ", TEXT) + "b}"));
        files.put("open-formatting.eml", () -> createHtmlEmail(createOpenFormatting()));
        files.put(
                "misnested-formatting.eml",
                () -> createHtmlEmail("Hello"
                        + fill(
                                number(i -> "<b a" + i + ">", 1900)
                                        + "<div>".repeat(250)
                                        + "</b>".repeat(8000)
                                        + "</div>".repeat(250),
                                TEXT)));
    }

    private static void addMime(Map<String, Supplier<byte[]>> files) {
        files.put("open-words.eml", () -> createEmailWithHeader("Subject: " + fill("=?a?b?c ", TEXT)));
        files.put(
                "unknown-charsets.eml",
                () -> createEmailWithHeader("Subject: " + number(i -> "=?x" + i + "?q?a?=", TEXT)));
        files.put("spaces-in-labels.eml", () -> createEmailWithHeader("X-Gmail-Labels: a" + fill(" ", TEXT) + "b"));
        files.put("many-recipients.eml", () -> createEmailWithHeader("Cc: " + number(i -> i + "@a,", TEXT)));
        files.put("header-like-lines.eml", () -> (writeHeaders() + "\n" + fill("a:\n\n", 2 * TEXT)).getBytes(UTF_8));
        files.put(
                "long-file-names.eml",
                () -> (writeHeaders() + "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n"
                                + ("--b\nContent-Type: a/b; name=" + fill("=?a?q?a?=", TEXT) + "\n\n").repeat(16)
                                + "--b--\n")
                        .getBytes(UTF_8));
    }

    private static void addPasses(Map<String, Supplier<byte[]>> files) {
        Supplier<byte[]> bundle = () -> createBundle(50, createPass(fill("{'label':'a','value':'b'},", TEXT), ""));
        files.put("large-passes.pkpasses", bundle);
        files.put("large-passes.eml", () -> createEmail(PASS_TYPE, bundle.get()));
        files.put(
                "long-translation.pkpass",
                () -> createPass(fill("{'value':'k'},", HALF), "k=\"" + fill("a.", TEXT) + "\";"));
        files.put("blank-translations.pkpass", () -> createPass("{'value':'a'}", fill("\n", TEXT)));
        files.put(
                "many-entries.eml",
                () -> createEmail(
                        PASS_TYPE,
                        zip(IntStream.range(0, 120_000)
                                .boxed()
                                .collect(Collectors.toMap(i -> Integer.toString(i, 36), _ -> new byte[0])))));
    }

    private static void addOutlook(Map<String, Supplier<byte[]>> files) {
        files.put("compressed-text.msg", () -> MsgWriter.write(createRichItem(fill("a ", 68 << 20))));
        files.put("open-groups.msg", () -> MsgWriter.write(createRichItem(fill("{", 16 * TEXT))));
        files.put(
                "nested-pairs.msg",
                () -> MsgWriter.write(
                        createRichItem(fill("{\\upr{}{\\*\\ud", HALF) + fill("\\b", HALF) + fill("}", HALF))));
        files.put("single-characters.msg", () -> MsgWriter.write(createRichItem(fill("\\u223?", 2 * TEXT))));
        files.put("broken-pair.msg", () -> MsgWriter.write(createRichItem("Hello{\\upr{a}}")));
        files.put("binary-length.msg", () -> MsgWriter.write(createRichItem("Hello{\\bin2000000000 }")));
        files.put(
                "shown-recipients.msg",
                () -> MsgWriter.write(OutlookItem.create("IPM.Note", "Hello").text(0xe04, fill("a;", 2 * TEXT))));
        files.put("attached-emails.msg", () -> {
            OutlookItem outer = OutlookItem.create("IPM.Note", "Hello");
            OutlookItem inner = createRichItem(fill("a ", 4 * TEXT));
            IntStream.range(0, 5).forEach(_ -> outer.attachMessage(inner));
            return MsgWriter.write(outer);
        });
    }

    private static void addOthers(Map<String, Supplier<byte[]>> files) {
        files.put(
                "balance-types.xml",
                () -> createCamt(number(i -> "<Bal><Tp><Cd>" + i + "</Cd></Tp></Bal>", 26 * TEXT)));
        files.put("element-names.xml", () -> createCamt(number(i -> "<a" + i + "/>", 2 * TEXT)));
        files.put(
                "open-formatting.enex",
                () -> ("<en-export><note><title>Hello</title><content><![CDATA[" + createOpenFormatting()
                                + "]]></content><created>20240101T100000Z</created></note></en-export>")
                        .getBytes(UTF_8));
        files.put("repeated-parameter.vcf", () -> createCard("TEL" + fill(";a", TEXT) + ":1\n"));
        files.put(
                "shared-label.vcf",
                () -> createCard("a.X-ABLABEL:" + fill("a", TEXT) + "\n" + "a.TEL:1\n".repeat(25_000)));
        files.put(
                "long-calendar-name.ics",
                () -> createCalendar("X-WR-CALNAME:" + fill("a", TEXT) + "\n"
                        + number(i -> "BEGIN:VEVENT\nUID:" + i + "\n", 20_000)));
        files.put(
                "many-onsets.ics",
                () -> createCalendar("BEGIN:VTIMEZONE\nTZID:a\n"
                        + ("BEGIN:STANDARD\nTZOFFSETTO:+0100\nDTSTART:19700101T000000\nRDATE:" + "19710101,".repeat(200)
                                        + "\nEND:STANDARD\n")
                                .repeat(200)
                        + "BEGIN:VEVENT\nUID:1\nEXDATE;TZID=a:" + fill("20240101T100000,", TEXT) + "\n"));
    }

    /** Creates an email whose only part has these bytes. HTML is not encoded, so that the most of it is read. */
    public static byte[] createEmail(String type, byte[] content) {
        var email = new ByteArrayOutputStream();
        boolean isText = type.startsWith("text/");
        email.writeBytes((writeHeaders() + "Content-Type: " + type
                        + (isText ? "" : "\nContent-Transfer-Encoding: base64") + "\n\n")
                .getBytes(UTF_8));
        email.writeBytes(isText ? content : Base64.getMimeEncoder().encode(content));
        email.write('\n');
        return email.toByteArray();
    }

    /** Creates an event ticket. Single quotes in its fields stand for double ones. */
    public static byte[] createPass(String fields, String translations) {
        String json = "{'serialNumber':'1','relevantDate':'2024-05-04T20:00Z','eventTicket':{'primaryFields':[" + fields
                + "]}}";
        return zip(Map.of(
                "pass.json",
                json.replace('\'', '"').getBytes(UTF_8),
                "en.lproj/pass.strings",
                translations.getBytes(UTF_8)));
    }

    /** Creates a bundle of copies of a pass. */
    public static byte[] createBundle(int copies, byte[] pass) {
        return zip(IntStream.range(0, copies).boxed().collect(Collectors.toMap(i -> i + ".pkpass", _ -> pass)));
    }

    private static String writeHeaders() {
        return "From: stranger@example.org\nTo: ida@example.org\nDate: Mon, 11 Mar 2024 10:00:00 +0000\nMessage-ID: <hostile@example.org>\n";
    }

    private static byte[] createEmailWithHeader(String header) {
        return (writeHeaders() + header + "\nContent-Type: text/html\n\nHello schema.org\n").getBytes(UTF_8);
    }

    private static byte[] createHtmlEmail(String html) {
        return createEmail("text/html", html.getBytes(UTF_8));
    }

    private static byte[] createJsonEmail(String json) {
        return createHtmlEmail("Hello<script type=application/ld+json>" + json.replace('\'', '"') + "</script>");
    }

    /** Creates HTML whose parser copies twelve elements into each of many paragraphs. */
    public static String createOpenFormatting() {
        String tags = IntStream.range(0, 12)
                .mapToObj(tag -> "<b" + number(i -> " a" + tag + "x" + i, 40) + ">")
                .collect(Collectors.joining());
        return "Hello<p>" + tags + fill("<p>x", TEXT);
    }

    private static OutlookItem createRichItem(String rtf) {
        return OutlookItem.create("IPM.Note", "Hello")
                .bytes(RTF_BODY, RtfCompressor.compress(("{\\rtf1 " + rtf + "}").getBytes(UTF_8)));
    }

    private static byte[] createCamt(String elements) {
        return ("<Document><BkToCstmrStmt><Stmt><Ntry><Amt Ccy='EUR'>1.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><BookgDt><Dt>2024-03-11</Dt></BookgDt></Ntry>"
                        + elements + "</Stmt></BkToCstmrStmt></Document>")
                .getBytes(UTF_8);
    }

    private static byte[] createCard(String lines) {
        return ("BEGIN:VCARD\nFN:Ida\n" + lines + "END:VCARD\n").getBytes(UTF_8);
    }

    private static byte[] createCalendar(String lines) {
        return ("BEGIN:VCALENDAR\n" + lines + "END:VCALENDAR\n").getBytes(UTF_8);
    }

    private static String fill(String unit, int length) {
        return unit.repeat(length / unit.length());
    }

    private static String number(IntFunction<String> unit, int length) {
        var text = new StringBuilder();
        for (int i = 0; text.length() < length; i++) {
            text.append(unit.apply(i));
        }
        return text.toString();
    }

    private static byte[] zip(Map<String, byte[]> files) {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
