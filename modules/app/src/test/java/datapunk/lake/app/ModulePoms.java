package datapunk.lake.app;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The modules as described in their poms. */
public final class ModulePoms {
    private static final String PREFIX = "lake-";

    private ModulePoms() {}

    /** A module. @param uses modules that its main code can use by its own pom */
    public record ModulePom(String name, String description, SortedSet<String> uses) {}

    /** All modules in the order in which they are built. */
    public static List<ModulePom> all() {
        var poms = new ArrayList<ModulePom>();
        NodeList modules = pom(SourceFiles.MODULES.resolveSibling("pom.xml")).getElementsByTagName("module");
        for (int i = 0; i < modules.getLength(); i++) {
            poms.add(read(modules.item(i).getTextContent().replace("modules/", "")));
        }
        return poms;
    }

    private static ModulePom read(String name) {
        Element pom = pom(SourceFiles.MODULES.resolve(name).resolve("pom.xml"));
        var uses = new TreeSet<String>();
        NodeList dependencies = pom.getElementsByTagName("dependency");
        for (int i = 0; i < dependencies.getLength(); i++) {
            var dependency = (Element) dependencies.item(i);
            String artifact = text(dependency, "artifactId");
            if (artifact.startsWith(PREFIX) && !text(dependency, "scope").equals("test")) {
                uses.add(artifact.substring(PREFIX.length()));
            }
        }
        return new ModulePom(name, text(pom, "description"), uses);
    }

    private static String text(Element within, String tag) {
        NodeList found = within.getElementsByTagName(tag);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent().strip();
    }

    private static Element pom(Path file) {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new IllegalStateException(file.toString(), e);
        }
    }
}
