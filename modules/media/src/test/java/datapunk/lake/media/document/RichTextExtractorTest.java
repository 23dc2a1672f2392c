package datapunk.lake.media.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RichTextExtractorTest {
    @TempDir
    Path folder;

    private Extraction extract(String rtf) throws IOException {
        Files.writeString(folder.resolve("file"), rtf, ISO_8859_1);
        return new TextExtractor(DocumentTools.in("")).extract(folder, FileType.WORD, 1000, true);
    }

    private String read(String body) throws IOException {
        Extraction read = extract("{\\rtf1\\ansi" + body + "}");
        assertEquals(List.of(TextState.READY, false), List.of(read.state(), read.truncated()));
        return read.text();
    }

    @Test
    void aBackslashBeforeALineFeedEndsAParagraph() throws IOException {
        assertEquals(
                "first line\nsecond line",
                read("\\cocoartf2761{\\fonttbl\\f0\\fswiss\\fcharset0 Helvetica;}{\\*\\expandedcolortbl;;}\n"
                        + "\\f0 first line\\\nsecond line"));
    }

    @Test
    void eachFontHasItsOwnCharacterSet() throws IOException {
        String fonts = "\\ansicpg1252{\\fonttbl{\\f0\\fcharset0 A;}{\\f1\\fcharset238 B;}{\\f2\\fcharset128 C;}}";
        assertEquals(
                "Grüße Článek 日本語 €5",
                read(fonts
                        + "Gr\\'fc\\'dfe {\\f1 \\'c8l\\'e1nek} {\\f2 \\'93\\'fa\\'96\\{\\'8c\\'ea} \\u8364?5"
                                .replace("\\{", "\\'7b")));
        assertEquals("Привет", read("\\ansicpg1251 \\'cf\\'f0\\'e8\\'e2\\'e5\\'f2"));
        assertEquals("für", read("\\ansicpg0 f\\'fcr"));
    }

    @Test
    void onlyWhatIsShownIsRead() throws IOException {
        assertEquals(
                "Head\nLink kept\nNote\n\nBox\nA  B\nC:\\bin3 end",
                read("{\\info{\\author Ada}}{\\header Head}{\\field{\\*\\fldinst HYPERLINK x}{\\fldrslt Link}} "
                        + "{\\deleted gone}{\\b\\*\\cs7 kept}{\\footnote Note}{\\*\\madeup no}"
                        + "{\\shp{\\*\\shpinst{\\sp{\\sn a}{\\sv 1}}{\\shptxt Box}}{\\shprslt Box}}"
                        + "{\\pict\\bin3 }{}}\\intbl A\\par\\cell B\\cell\\row\\pard C:\\\\bin3 end"));
    }

    @Test
    void aLargePictureIsSkipped() throws IOException {
        assertEquals("before after", read(" before{\\pict " + "00ff\r\n".repeat(600_000) + "} after"));
    }

    @Test
    void damageKeepsTheTextBeforeIt() throws IOException {
        for (String damage : List.of("", "{\\pict\\bin2000000000 x", "\\'zz more}", "{".repeat(100_000))) {
            Extraction read = extract("{\\rtf1 start\\par " + damage);
            assertTrue(read.truncated() && read.text().equals("start"), read::toString);
        }
        assertEquals(TextState.DAMAGED, extract("{\\rtf1{\\fonttbl").state());
        assertEquals(new Extraction(TextState.READY, "whole", 0, false, null), extract("{\\rtf1 whole}}\0"));
    }
}
