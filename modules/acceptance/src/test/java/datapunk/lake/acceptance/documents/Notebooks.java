package datapunk.lake.acceptance.documents;

import datapunk.lake.sample.PdfWriter;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** A notebook of Evernote with one note, which has a tag, a position, a PDF and a picture. */
final class Notebooks {
    static final byte[] TICKET = PdfWriter.write("The catamaran leaves at eight.");

    private Notebooks() {}

    /** Returns the file after an edit on a day of June 2024. Each further attachment is a text with its name. */
    static byte[] write(String text, int editedOn, String... attachments) throws IOException {
        var picture = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(64, 48, BufferedImage.TYPE_INT_RGB), "png", picture);
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <en-export><note><title>Lighthouse tour</title><content><![CDATA[<en-note>%s</en-note>]]></content>
                <created>20240601T100000Z</created><updated>202406%02dT110000Z</updated><tag>coast</tag>
                <note-attributes><latitude>54.512</latitude><longitude>8.257</longitude><place-name>Amrum</place-name>
                </note-attributes>%s%s%s</note></en-export>
                """.formatted(
                        text,
                        editedOn,
                        attach("ticket.pdf", TICKET),
                        attach("map.png", picture.toByteArray()),
                        Stream.of(attachments)
                                .map(name -> attach(name + ".txt", name.getBytes(StandardCharsets.UTF_8)))
                                .collect(Collectors.joining()))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String attach(String name, byte[] bytes) {
        return "<resource><data>%s</data><resource-attributes><file-name>%s</file-name></resource-attributes></resource>"
                .formatted(Base64.getMimeEncoder().encodeToString(bytes), name);
    }
}
