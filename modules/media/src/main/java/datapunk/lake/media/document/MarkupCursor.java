package datapunk.lake.media.document;

import java.io.StringReader;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Walks the XML inside a document with StAX. Names come without their prefixes, which each program chooses itself. */
final class MarkupCursor {
    private static final int MAX_DEPTH = 1000;

    /** XML forbids these, but programs that fill templates write them. */
    private static final Pattern FORBIDDEN = Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\ufeff]");

    private final XMLStreamReader reader;

    /** Receives the elements and texts in their order. */
    interface Visitor {
        /** Receives the start of an element. The cursor has its attributes. */
        void start(String name, MarkupCursor cursor);

        /** Receives the end of an element. */
        default void end(String name) {}

        /** Receives a piece of text. */
        default void text(String text) {}
    }

    private MarkupCursor(XMLStreamReader reader) {
        this.reader = reader;
    }

    /** Visits everything up to the end or the first damage, and returns whether it has reached the end. */
    static boolean visit(String xml, Visitor visitor) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        // These count each "&amp;". Without document types, no entity can be longer than it looks.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
        try {
            var text = new StringReader(FORBIDDEN.matcher(xml).replaceAll(" ").stripLeading());
            new MarkupCursor(factory.createXMLStreamReader(text)).visitAll(visitor);
            return true;
        } catch (XMLStreamException _) {
            return false;
        }
    }

    private void visitAll(Visitor visitor) throws XMLStreamException {
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> visitor.start(removePrefix(reader.getLocalName()), this);
                case XMLStreamConstants.END_ELEMENT -> visitor.end(removePrefix(reader.getLocalName()));
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> visitor.text(reader.getText());
                default -> {}
            }
        }
    }

    /** Returns the value of an attribute, or an empty string. One with a prefix is preferred, as r:id is to id. */
    String getAttribute(String name) {
        String value = "";
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (removePrefix(reader.getAttributeLocalName(i)).equals(name)
                    && (value.isEmpty()
                            || !reader.getAttributeName(i).getPrefix().isEmpty())) {
                value = reader.getAttributeValue(i);
            }
        }
        return value;
    }

    private static String removePrefix(String name) {
        return name.substring(name.indexOf(':') + 1);
    }
}
