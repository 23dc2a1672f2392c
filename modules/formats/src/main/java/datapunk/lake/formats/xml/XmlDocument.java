package datapunk.lake.formats.xml;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import datapunk.lake.formats.text.Charsets;
import datapunk.lake.formats.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an XML content in its own encoding. */
public final class XmlDocument {
    private static final Pattern ENCODING = Pattern.compile("^<\\?xml[^>]*encoding\\s*=\\s*[\"']([\\w.:-]+)[\"']");
    private static final int DECLARATION_BYTES = 256;

    private XmlDocument() {}

    /** Reads the elements of a content. */
    @FunctionalInterface
    public interface ElementParser {
        /** Reads to the end, or to the first damage. */
        void read(XmlCursor xml) throws IOException, XmlCursor.DamagedXmlException;
    }

    /** Reads a content and reports to the sink when its end cannot be reached. */
    public static void read(Content content, Sink sink, ElementParser parser) throws IOException {
        InputStream in = content.bytes();
        var decoder = new TextDecoder(content.options(), sink);
        byte[] head = in.readNBytes(DECLARATION_BYTES);
        var whole = new SequenceInputStream(new ByteArrayInputStream(head), in);
        try {
            if (head.length > 1 && Utf16ToUtf8InputStream.isUtf16(head[0] & 0xff, head[1] & 0xff)) {
                read(new XmlCursor(new Utf16ToUtf8InputStream(whole), "utf-8", decoder), sink, parser);
            } else {
                read(new XmlCursor(whole, encoding(head), decoder), sink, parser);
            }
        } catch (XmlCursor.DamagedXmlException e) {
            sink.partial("Cannot read the rest of the XML: " + e.getMessage() + ". Everything before it was kept.");
        }
    }

    private static void read(XmlCursor xml, Sink sink, ElementParser parser)
            throws IOException, XmlCursor.DamagedXmlException {
        parser.read(xml);
        xml.rejectIfOverLimit(sink, xml.position());
    }

    /** The declared encoding, or empty. A declaration that can be read as ASCII is not in UTF-16, whatever it says. */
    private static String encoding(byte[] head) {
        String text = new String(head, StandardCharsets.ISO_8859_1);
        Matcher encoding = ENCODING.matcher(text.substring(Math.max(text.indexOf('<'), 0)));
        String label = encoding.find() ? encoding.group(1) : "";
        return Charsets.forLabel(label)
                        .filter(charset -> charset.name().startsWith("UTF-16"))
                        .isPresent()
                ? ""
                : label;
    }
}
