package datapunk.lake.connections.dav;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * What a WebDAV multistatus says about one resource.
 *
 * @param texts by the local names of an element's parent and of itself; repeated elements have a line each
 */
record DavResponse(URI base, Map<String, StringBuilder> texts) {
    private static final int MAX_MEGABYTES = 4;
    private static final int MAX_NAMES = 500;

    /** Receives one response at a time. */
    interface Visitor {
        void visit(DavResponse response) throws IOException;
    }

    /** Streams a multistatus, and returns its sync token. */
    static String readAll(URI base, InputStream body, Visitor visitor) throws IOException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty("jdk.xml.maxElementDepth", 50);
        // These would count every "&amp;". Without a document type, no entity can expand.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        var limited = new LimitedStream(body, MAX_MEGABYTES);
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(limited);
            xml.nextTag();
            xml.require(XMLStreamConstants.START_ELEMENT, "DAV:", "multistatus");
            String token = "";
            Set<String> names = new HashSet<>();
            while (xml.nextTag() == XMLStreamConstants.START_ELEMENT) {
                var response = new DavResponse(base, new HashMap<>());
                response.readElement(xml, "", names);
                limited.restartCount();
                if (response.has("response/href")) {
                    visitor.visit(response);
                } else if (response.has("/sync-token")) {
                    token = response.text("/sync-token");
                }
            }
            limited.transferTo(OutputStream.nullOutputStream());
            return token;
        } catch (XMLStreamException e) {
            throw e.getNestedException() instanceof IOException cause && !(cause instanceof CharConversionException)
                    ? cause
                    : new BadResponseException("The response is not valid WebDAV. Check the address.");
        }
    }

    private void readElement(XMLStreamReader xml, String parent, Set<String> names) throws XMLStreamException {
        String name = xml.getLocalName();
        if (names.add(name) && names.size() > MAX_NAMES) {
            throw new XMLStreamException("There are too many names, which the parser keeps in memory.");
        }
        StringBuilder text = texts.computeIfAbsent(parent + "/" + name, _ -> new StringBuilder());
        while (xml.next() != XMLStreamConstants.END_ELEMENT) {
            if (xml.isStartElement()) {
                readElement(xml, name, names);
            } else if (xml.isCharacters()) {
                text.append(xml.getText());
            }
        }
        text.append('\n');
    }

    boolean has(String path) {
        return texts.containsKey(path);
    }

    String text(String path) {
        return Objects.toString(texts.get(path), "").strip();
    }

    boolean hasStatus(int status) {
        return text("response/status").contains(" " + status);
    }

    URI url() throws BadResponseException {
        return HttpSession.resolve(base, text("response/href"));
    }

    List<URI> listLinks(String property) throws BadResponseException {
        List<URI> links = new ArrayList<>();
        for (String link :
                text(property + "/href").lines().filter(line -> !line.isBlank()).toList()) {
            links.add(HttpSession.resolve(base, link.strip()));
        }
        return links;
    }
}
