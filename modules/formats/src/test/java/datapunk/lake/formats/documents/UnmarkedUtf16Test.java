package datapunk.lake.formats.documents;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.formats.ContentHead;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UnmarkedUtf16Test {
    private static DocumentText read(byte[] bytes) throws IOException {
        return DocumentText.read(new ContentHead(bytes).named("notes.txt"), new ByteArrayInputStream(bytes));
    }

    @Test
    void textInAnyScriptIsReadInBothByteOrders() throws IOException {
        for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            for (String text :
                    List.of("Über die Straßenbahn", "Привет, мир", "日本語の文章です。\r\n二行目", "Hello", "a 😀".repeat(3000))) {
                assertEquals(new DocumentText("text/plain", text, false), read(text.getBytes(charset)));
            }
            assertEquals(
                    new DocumentText("text/csv", "", true), read("site,password\nshop,hunter\n".getBytes(charset)));
        }
    }

    @Test
    void textWithAStrayZeroIsNotTakenForIt() {
        for (String text : List.of("Grüße aus Bonn", "Grüße aus Bonn.", "Привет, мир", "Привет, мир!")) {
            for (Charset charset : List.of(UTF_8, ISO_8859_1)) {
                byte[] bytes = (text + "\0\n" + text).getBytes(text.startsWith("G") ? charset : UTF_8);
                assertEquals(Optional.empty(), UnmarkedUtf16.detect(new ContentHead(bytes)), text);
            }
        }
    }

    @Test
    void otherBytesAreNotTakenForIt() {
        var random = new Random(3);
        for (int i = 0; i < 2000; i++) {
            byte[] bytes = new byte[random.nextInt(100, 5000)];
            random.nextBytes(bytes);
            assertEquals(Optional.empty(), UnmarkedUtf16.detect(new ContentHead(bytes)));
        }
        for (String text : List.of("\0".repeat(100), "\1\0\2\0 \0\3\0", "Plain text that ends with a zero.\0")) {
            assertEquals(Optional.empty(), UnmarkedUtf16.detect(ContentHead.ofLatin1(text)));
        }
    }
}
