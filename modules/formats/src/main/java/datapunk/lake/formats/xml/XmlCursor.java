package datapunk.lake.formats.xml;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads the elements of an XML content by their local names, whatever their prefixes. Document types and external
 * entities are ignored. Positions are byte offsets.
 */
public final class XmlCursor {
    /** Elements below this depth are skipped, and the record that has them is rejected. */
    private static final int MAX_DEPTH = 100;
    /** The parser needs memory for each open element, so it gives up at this depth. */
    private static final int MAX_PARSER_DEPTH = 1_250_000;
    /** A record with a longer text, in bytes, is rejected. */
    private static final int MAX_TEXT = 1 << 20;

    /** What the parser holds for a name, which it also divides into its prefix and the rest. */
    private static final int NAME_BYTES = 512;

    private final ByteOffsetReader chars;
    private final String encoding;
    private final TextDecoder decoder;
    private final XMLStreamReader reader;
    /** The parser keeps every name that it has seen. */
    private final Set<String> names = new HashSet<>();

    private final ItemBudget nameBudget = new ItemBudget();
    private long position;
    private int depth;
    private long textLength;
    private String violation = "";
    private String violatingElement = "";
    private String element = "";

    /** The rest of the XML cannot be read. */
    public static final class DamagedXmlException extends Exception {
        private static final long serialVersionUID = 1L;

        DamagedXmlException(String message) {
            super(message, null, false, false);
        }

        @Override
        public String getMessage() {
            return String.valueOf(super.getMessage());
        }
    }

    /** Reads this content. @param encoding the declared one, an extension of ASCII; or empty */
    XmlCursor(InputStream in, String encoding, TextDecoder decoder) throws DamagedXmlException {
        this.chars = new ByteOffsetReader(in);
        this.encoding = encoding;
        this.decoder = decoder;
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, false);
        // These count each "&amp;" of a long file. Without document types, no entity can be longer than it looks.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.maxElementDepth", 0);
        factory.setProperty("jdk.xml.cdataChunkSize", 1 << 14);
        try {
            reader = factory.createXMLStreamReader(chars);
        } catch (XMLStreamException e) {
            throw new DamagedXmlException("it does not start with XML");
        }
    }

    /**
     * Visits all elements up to the end of the content.
     *
     * @param start receives the local name where an element begins
     * @param end receives the local name where an element ends
     * @param text called for each piece of text, which {@link #text} adds to a builder
     * @throws DamagedXmlException when the XML is truncated or not well-formed
     * @throws IOException when the bytes cannot be read
     */
    public void visit(Consumer<String> start, Consumer<String> end, Runnable text)
            throws IOException, DamagedXmlException {
        for (int event = next(); event != XMLStreamConstants.END_DOCUMENT; event = next()) {
            switch (event) {
                case XMLStreamConstants.START_ELEMENT -> start(start);
                case XMLStreamConstants.END_ELEMENT -> {
                    if (depth-- <= MAX_DEPTH) {
                        end.accept(name());
                    }
                    textLength = 0;
                }
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE -> {
                    if (depth <= MAX_DEPTH) {
                        text.run();
                    }
                }
                default -> {}
            }
        }
    }

    private void start(Consumer<String> start) throws DamagedXmlException {
        textLength = 0;
        if (++depth <= MAX_DEPTH) {
            element = name();
            start.accept(element);
            if (chars.wasShortened(position)) {
                violate("value-too-long");
            }
        } else if (depth > MAX_PARSER_DEPTH) {
            throw damage(String.format(Locale.ROOT, "elements are nested more than %,d levels deep", MAX_PARSER_DEPTH));
        } else {
            violate("value-too-deep");
        }
    }

    private void violate(String reason) {
        if (violation.isEmpty()) {
            violation = reason;
            violatingElement = element;
        }
    }

    /**
     * Rejects a record if a value since the last call was too deep or too long.
     *
     * @param start byte offset of the record
     * @return whether it was rejected
     */
    public boolean rejectIfOverLimit(Sink sink, long start) {
        if (violation.isEmpty()) {
            return false;
        }
        sink.reject(violation, violatingElement, start, fragment(start));
        violation = "";
        return true;
    }

    private int next() throws IOException, DamagedXmlException {
        try {
            int event = reader.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                position = chars.nextTagOffset();
                payForName(reader.getLocalName());
                for (int i = 0; i < reader.getAttributeCount(); i++) {
                    payForName(reader.getAttributeLocalName(i));
                    payForName(reader.getAttributePrefix(i));
                }
            } else if (event == XMLStreamConstants.PROCESSING_INSTRUCTION) {
                payForName(reader.getPITarget());
            }
            return event;
        } catch (XMLStreamException e) {
            if (e.getNestedException() instanceof IOException io && !chars.tagTooLong()) {
                throw io;
            }
            throw damage(
                    chars.tagTooLong()
                            ? "a tag, comment or section is unterminated"
                            : "it is truncated or not well-formed");
        } catch (RuntimeException e) {
            throw damage("it is not well-formed");
        }
    }

    private void payForName(@Nullable String name) throws DamagedXmlException {
        if (name != null && !names.contains(name)) {
            names.add(name);
            if (!nameBudget.trySpend(NAME_BYTES + 8L * name.length())) {
                throw damage("its different names exceed the limit of 64 MiB");
            }
        }
    }

    private DamagedXmlException damage(String how) {
        return new DamagedXmlException(String.format(Locale.ROOT, "after byte %,d %s", position, how));
    }

    private String name() {
        String name = reader.getLocalName();
        return name.substring(name.lastIndexOf(':') + 1);
    }

    /** An attribute of the element, or null. */
    public @Nullable String attribute(String name) {
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (reader.getAttributeLocalName(i).equals(name)) {
                return decode(reader.getAttributeValue(i));
            }
        }
        return null;
    }

    /** Adds the text of the event to the builder, up to its limit. */
    public void text(StringBuilder out, int limit) {
        textLength += reader.getTextLength();
        if (textLength > MAX_TEXT && limit <= MAX_TEXT && !reader.isWhiteSpace()) {
            violate("value-too-long");
        }
        int n = Math.min(reader.getTextLength(), limit - out.length());
        if (n > 0) {
            out.append(reader.getTextCharacters(), reader.getTextStart(), n);
        }
    }

    /** Decodes a text, in which the parser took each byte for a character. */
    public String decode(String raw) {
        int bits = 0;
        for (int i = 0; i < raw.length(); i++) {
            bits |= raw.charAt(i);
        }
        if (bits < 128) {
            return raw;
        }
        if (bits < 256) {
            return decoder.decodeLatin1(raw, encoding);
        }
        var out = new StringBuilder();
        int from = 0;
        for (int i = 0; i <= raw.length(); i++) {
            if (i == raw.length() || raw.charAt(i) > 255) {
                out.append(decoder.decodeLatin1(raw.substring(from, i), encoding));
                out.append(i < raw.length() ? raw.charAt(i) : "");
                from = i + 1;
            }
        }
        return out.toString();
    }

    /** Byte offset of the start tag of the current element. */
    public long position() {
        return position;
    }

    /** The content from a byte offset on, at most 300 bytes. */
    public String fragment(long position) {
        return chars.fragment(position);
    }
}
