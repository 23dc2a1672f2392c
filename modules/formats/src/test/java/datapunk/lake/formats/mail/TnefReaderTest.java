package datapunk.lake.formats.mail;

import static datapunk.lake.testkit.outlook.TnefWriter.join;
import static datapunk.lake.testkit.outlook.TnefWriter.writeAttribute;
import static datapunk.lake.testkit.outlook.TnefWriter.writeInt;
import static datapunk.lake.testkit.outlook.TnefWriter.writeProperties;
import static datapunk.lake.testkit.outlook.TnefWriter.writeProperty;
import static datapunk.lake.testkit.outlook.TnefWriter.writeWrapper;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.model.ItemRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TnefReaderTest {
    private static final String HEADERS = "From: a@example.org\nDate: 1 Jun 2020 09:00:00 +0000\nMessage-ID: <1@x>\n";
    private static final byte[] RENDERING = writeAttribute(2, 0x9002, new byte[14]);
    private static final byte[] GUID = new byte[16];

    @TempDir
    Path folder;

    private static byte[] writeFile(String name, String content) {
        return join(
                RENDERING,
                writeAttribute(2, 0x8010, (name + "\0").getBytes(Charset.forName("windows-1251"))),
                writeAttribute(2, 0x800f, content.getBytes(UTF_8)));
    }

    private static byte[] writeEmail(byte[] wrapper) {
        return join(RENDERING, writeProperties(2, writeProperty(0x3701000d, join(GUID, wrapper))));
    }

    private static String wrap(String text, byte[] wrapper) {
        return HEADERS + """
                Content-Type: multipart/mixed; boundary=b

                --b

                %s
                --b
                Content-Type: application/octet-stream; name=ATT0001.dat
                Content-Transfer-Encoding: base64

                %s
                --b
                Content-Type: text/csv; name=after.csv

                1,2
                --b--
                """.formatted(text, Base64.getMimeEncoder().encodeToString(wrapper));
    }

    /** Lists the files that follow the three parts of {@link #wrap}. */
    private List<String> unpack(String text, byte[] wrapper) throws IOException {
        Path file = Files.writeString(folder.resolve("mail.eml"), wrap(text, wrapper));
        List<MimePart> parts = MimeMessage.read(new MailBytes(file, 0, Files.size(file), false), "")
                .orElseThrow()
                .parts();
        assertEquals(
                List.of("ATT0001.dat", "after.csv"),
                List.of(parts.get(1).fileName(), parts.get(2).fileName()));
        assertEquals(wrapper.length, parts.get(1).size());
        List<String> files = new ArrayList<>();
        for (MimePart part : parts.subList(3, parts.size())) {
            try (InputStream in = part.open()) {
                byte[] bytes = in.readAllBytes();
                assertEquals(part.size(), bytes.length);
                files.add(part.fileName() + ": " + new String(bytes, UTF_8));
            }
        }
        return files;
    }

    private static byte[] writeSample() {
        byte[] namedList =
                join(writeInt(0x80011003), GUID, writeInt(1), writeInt(2), new byte[4], writeInt(2), new byte[8]);
        return writeWrapper(
                writeAttribute(1, 0x9007, join(writeInt(1251), writeInt(0))),
                writeFile("Счёт.txt", "one"),
                writeFile("ANGEBO~1.PDF", "two"),
                writeProperties(2, namedList, writeProperty(0x3707001f, "Angebot für 東京.pdf\0".getBytes(UTF_16LE))),
                writeEmail(writeWrapper(writeFile("inner.txt", "three"))),
                RENDERING,
                writeProperties(
                        2,
                        writeProperty(0x37010102, "four".getBytes(UTF_8)),
                        writeProperty(0x3707001e, "late name.doc\0".getBytes(UTF_8))));
    }

    @Test
    void filesFollowAllOtherPartsWithTheirLongNames() throws IOException {
        assertEquals(
                List.of("Счёт.txt: one", "Angebot für 東京.pdf: two", "inner.txt: three", "late name.doc: four"),
                unpack("Hello", writeSample()));
    }

    @Test
    void anImportListsThemInTheSameOrderAndFindsTheNextEmail() {
        String large = "x".repeat(300_000);
        String separator = "From a@example.org Mon Jun  1 09:00:00 2020\n";
        String onlyWrapper = HEADERS.replace("<1", "<2")
                + "Content-Type: application/ms-tnef\nContent-Transfer-Encoding: base64\n\n"
                + Base64.getMimeEncoder().encodeToString(writeWrapper(writeFile("a.pdf", large))) + "\n\n";
        String mailbox = separator + onlyWrapper + separator + wrap("Hello", writeWrapper(writeFile("b.pdf", "b")));
        List<ItemRecord> items =
                CollectingSink.of(new MboxReader(), mailbox.getBytes(UTF_8)).items();
        assertEquals(2, items.size());
        assertTrue(items.get(0).attributes().matches(".*ms-tnef.*\"a.pdf\".*\"size\":300000}]}"));
        assertTrue(items.get(1).attributes().matches(".*ATT0001.*after.csv.*\"b.pdf\".*\"size\":1}]}"));
    }

    @Test
    void aDamagedWrapperStaysAndGivesOnlyCompleteFiles() throws IOException {
        byte[] sample = writeSample();
        for (int length = 1; length < sample.length; length += 3) {
            for (String file : unpack("Hello", Arrays.copyOf(sample, length))) {
                assertTrue(file.matches(".*: (one|two|three|four)"), file);
            }
        }
        assertEquals(List.of("Счёт.txt: one"), unpack("Hello", Arrays.copyOf(sample, 100)));
        var random = new Random(1);
        for (int i = 0; i < 200; i++) {
            byte[] changed = sample.clone();
            changed[random.nextInt(changed.length)] = (byte) random.nextInt();
            assertTrue(unpack("Hello", changed).size() <= 5);
        }
    }

    @Test
    void theNumberOfFilesAndTheNestingAreLimited() throws IOException {
        byte[][] many = Collections.nCopies(300, writeFile("a.txt", "a")).toArray(byte[][]::new);
        assertEquals(200, unpack("Hello", writeWrapper(many)).size());
        byte[] nested = writeWrapper(writeFile("deep.txt", "deep"));
        for (int depth = 1; depth < 5; depth++) {
            nested = writeWrapper(writeEmail(nested));
        }
        assertEquals(List.of("deep.txt: deep"), unpack("Hello", nested));
        assertTrue(
                unpack("Hello", writeWrapper(writeEmail(nested))).getFirst().startsWith(": x"), "a nameless wrapper");
    }

    @Test
    void theTextInTheWrapperIsAFileIfTheEmailHasNoOther() throws IOException {
        // Most of this text comes from references into the initial ring.
        byte[] rtf = HexFormat.of()
                .parseHex(
                        "2d0000002b0000004c5a4675f1c5c7a703000a007263706731323542320af32068656c090020627705b06c647d0a800fa0");
        byte[] withRtf = writeWrapper(writeProperties(1, writeProperty(0x10090102, rtf)));
        assertEquals(List.of("message.rtf: {\\rtf1\\ansi\\ansicpg1252\\pard hello world}\r\n"), unpack("", withRtf));
        assertEquals(List.of(), unpack("Hello", withRtf));
        byte[] html = writeProperty(0x10130102, "<p>Grüße</p>".getBytes(UTF_8));
        assertEquals(List.of("message.txt: Grüße"), unpack("", writeWrapper(writeProperties(1, html))));
    }
}
