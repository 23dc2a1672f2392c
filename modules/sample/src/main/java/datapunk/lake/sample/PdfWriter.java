package datapunk.lake.sample;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.DeflaterInputStream;

/** Writes simple PDFs with text in Helvetica on A4 pages. The same text always gives the same bytes. */
public final class PdfWriter {
    private static final Charset ENCODING = Charset.forName("windows-1252");

    private PdfWriter() {}

    /** Writes pages of up to 50 lines. The text after a tab goes into a second column. */
    public static byte[] write(String... pages) {
        return write("", List.of(pages));
    }

    /** The same with a creation date. */
    public static byte[] write(LocalDate created, String... pages) {
        return write(
                "/CreationDate(D:" + created.format(DateTimeFormatter.BASIC_ISO_DATE) + "120000Z)", List.of(pages));
    }

    private static byte[] write(String info, List<String> pages) {
        List<String> objects = new ArrayList<>(List.of(
                "<</Type/Catalog/Pages 2 0 R>>",
                "",
                "<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>",
                "<<" + info + ">>"));
        var kids = new StringBuilder();
        for (String page : pages) {
            String content = compress(draw(page));
            objects.add("<</Filter/FlateDecode/Length " + content.length() + ">>\nstream\n" + content + "\nendstream");
            objects.add("<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Resources<</Font<</F 3 0 R>>>>/Contents "
                    + objects.size() + " 0 R>>");
            kids.append(objects.size()).append(" 0 R ");
        }
        objects.set(1, "<</Type/Pages/Count " + pages.size() + "/Kids[" + kids + "]>>");
        var file = new StringBuilder("%PDF-1.4\n");
        var index = new StringBuilder("xref\n0 " + (objects.size() + 1) + "\n0000000000 65535 f \n");
        for (int i = 0; i < objects.size(); i++) {
            index.append(String.format(Locale.ROOT, "%010d 00000 n ", file.length()))
                    .append('\n');
            file.append(i + 1).append(" 0 obj\n").append(objects.get(i)).append("\nendobj\n");
        }
        String trailer = "trailer\n<</Root 1 0 R/Info 4 0 R/Size " + (objects.size() + 1) + ">>\nstartxref\n"
                + file.length() + "\n%%EOF\n";
        return file.append(index).append(trailer).toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String draw(String page) {
        var content = new StringBuilder("BT /F 11 Tf 14 TL 60 780 Td\n");
        page.replaceAll("[\\\\()]", "\\\\$0").lines().forEach(line -> {
            String[] columns = line.split("\t", 2);
            content.append('(').append(columns[0]).append(") Tj ");
            if (columns.length > 1) {
                content.append("300 0 Td (").append(columns[1]).append(") Tj -300 0 Td ");
            }
            content.append("T*\n");
        });
        return content + "ET";
    }

    private static String compress(String content) {
        try (var in = new DeflaterInputStream(new ByteArrayInputStream(content.getBytes(ENCODING)))) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
