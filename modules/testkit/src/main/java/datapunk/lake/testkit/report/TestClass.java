package datapunk.lake.testkit.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The results of one test class, or of one test file of the page.
 *
 * @param failures a line for each failed test: its name, the reason and the source lines
 */
record TestClass(String name, double seconds, int passed, int skipped, List<String> failures) {
    private static final int LONGEST_REASON = 1_000;
    private static final int FRAMES = 3;
    private static final Pattern OWN_FRAME = Pattern.compile("at datapunk\\.lake\\.\\S+\\((\\w+\\.java:\\d+)\\)");

    /** Reads a report in the format of JUnit, as Surefire and Vitest write it. */
    static List<TestClass> read(Path report) throws IOException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try (InputStream in = Files.newInputStream(report)) {
            XMLStreamReader xml = factory.createXMLStreamReader(in);
            var classes = new ArrayList<TestClass>();
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamReader.START_ELEMENT
                        && xml.getLocalName().equals("testsuite")) {
                    classes.add(testClass(xml));
                }
            }
            return classes;
        } catch (XMLStreamException e) {
            throw new IOException(report + " is damaged: " + e.getMessage(), e);
        }
    }

    private static TestClass testClass(XMLStreamReader xml) throws XMLStreamException {
        String name = attribute(xml, "name").replaceFirst("^datapunk\\.lake\\.", "");
        double seconds = Double.parseDouble(attribute(xml, "time").replace(",", ""));
        int tests = 0;
        int skipped = 0;
        var failures = new ArrayList<String>();
        String test = "";
        while (xml.next() != XMLStreamReader.END_ELEMENT || !xml.getLocalName().equals("testsuite")) {
            if (xml.getEventType() == XMLStreamReader.START_ELEMENT) {
                switch (xml.getLocalName()) {
                    case "testcase" -> {
                        tests++;
                        test = attribute(xml, "name");
                    }
                    case "skipped" -> skipped++;
                    case "failure", "error" ->
                        failures.add(name + (test.isEmpty() ? "" : ": " + test) + ": " + reason(xml)
                                + locate(xml.getElementText()));
                    default -> {}
                }
            }
        }
        return new TestClass(name, seconds, tests - skipped - failures.size(), skipped, failures);
    }

    /** A long message loses its middle, because Playwright and program output name the cause last. */
    private static String reason(XMLStreamReader failure) {
        String message = attribute(failure, "message").strip().replaceAll("\\s+", " ");
        String reason = message.isEmpty() ? attribute(failure, "type") : message;
        int half = LONGEST_REASON / 2;
        return reason.length() <= LONGEST_REASON
                ? reason
                : reason.substring(0, half) + " … " + reason.substring(reason.length() - half);
    }

    /** Names the innermost source lines of this project in a stack trace. */
    private static String locate(String stackTrace) {
        List<String> frames = OWN_FRAME
                .matcher(stackTrace)
                .results()
                .map(frame -> frame.group(1))
                .limit(FRAMES)
                .toList();
        return frames.isEmpty() ? "" : " (at " + String.join(", ", frames) + ")";
    }

    private static String attribute(XMLStreamReader xml, String name) {
        String value = xml.getAttributeValue(null, name);
        return value == null ? "" : value;
    }
}
