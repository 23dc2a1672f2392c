package datapunk.lake.bench.large;

import datapunk.lake.sample.text.TextGenerator;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import org.apache.commons.io.output.CloseShieldOutputStream;

/**
 * A notebook of Evernote. Each note has a text of 2 kB, tags and a position, and every tenth an attachment of 1 MB, noise that starts like a PDF.
 * The first note's attachment is a fifth of the file, so that at full size it does not fit the heap.
 */
public final class EvernoteNotebook {
    private static final int ATTACHMENT = 1_000_000;
    private static final int NOTES_PER_ATTACHMENT = 10;
    private static final int WORDS = 300;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private EvernoteNotebook() {}

    /** Writes a file of at least so many bytes, and returns its number of notes and attachments together. */
    public static long write(Path file, long bytes) throws IOException {
        var words = new TextGenerator(1);
        long records = 0;
        try (var out = new BufferedOutputStream(Files.newOutputStream(file))) {
            print("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<en-export>\n", out);
            for (int note = 0; Files.size(file) < bytes; note++) {
                var text = new StringBuilder();
                words.words(WORDS, text);
                String created = TIME.format(Instant.ofEpochSecond(1_300_000_000L + (note * 30_000L)));
                print("""
                        <note><title>Note %d</title><created>%s</created><tag>tag %d</tag>
                        <note-attributes><latitude>52.%d</latitude><longitude>13.4</longitude></note-attributes>
                        <content><![CDATA[<en-note><div>%s</div></en-note>]]></content>
                        """.formatted(note, created, note % 50, note, text), out);
                if (note % NOTES_PER_ATTACHMENT == 0) {
                    // Base64 takes four characters for three bytes.
                    attach(note, note == 0 ? bytes / 5 * 3 / 4 : ATTACHMENT, out);
                    records++;
                }
                print("</note>\n", out);
                records++;
            }
            print("</en-export>\n", out);
        }
        return records;
    }

    private static void attach(int note, long bytes, OutputStream out) throws IOException {
        print("<resource><data encoding=\"base64\">\n", out);
        try (OutputStream encoded = Base64.getMimeEncoder().wrap(CloseShieldOutputStream.wrap(out))) {
            print("%PDF-1.4\n", encoded);
            Noise.write(note, bytes, encoded);
        }
        print(
                "</data><mime>application/pdf</mime><resource-attributes><file-name>scan-" + note
                        + ".pdf</file-name></resource-attributes></resource>\n",
                out);
    }

    private static void print(String text, OutputStream out) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
