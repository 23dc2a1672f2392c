package datapunk.lake.testkit.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The results of one test class, or of one test file of the page.
 *
 * @param skipped the names of the skipped tests
 * @param failures a line for each failed test: its name, the reason and the source lines
 * @param traces the whole message and stack trace of each failed test, by its name
 */
record TestClass(
        String name,
        double seconds,
        int passed,
        List<String> skipped,
        List<String> failures,
        Map<String, String> traces) {
    private static final int LONGEST_REASON = 1_000;
    private static final int FRAMES = 3;
    private static final Pattern OWN_FRAME = Pattern.compile("at datapunk\\.lake\\.\\S+\\((\\w+\\.java:\\d+)\\)");

    /** The top-level class, without the names of nested ones. */
    String outerName() {
        return name.replaceFirst("\\$.*", "");
    }

    /** Reads the reports that all modules have in this folder below {@code target}. */
    static List<TestClass> readAll(Path project, String folder) throws IOException {
        var isReport = project.getFileSystem().getPathMatcher("glob:**/target/" + folder + "/TEST-*.xml");
        var classes = new ArrayList<TestClass>();
        try (Stream<Path> files = Files.find(project.resolve("modules"), 4, (file, _) -> isReport.matches(file))) {
            for (Path report : files.sorted().toList()) {
                classes.addAll(read(report));
            }
        }
        return classes;
    }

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
        var skipped = new ArrayList<String>();
        var traces = new LinkedHashMap<String, String>();
        var failures = new ArrayList<String>();
        String test = "";
        while (xml.next() != XMLStreamReader.END_ELEMENT || !xml.getLocalName().equals("testsuite")) {
            if (xml.getEventType() == XMLStreamReader.START_ELEMENT) {
                switch (xml.getLocalName()) {
                    case "testcase" -> {
                        tests++;
                        test = attribute(xml, "name");
                    }
                    case "skipped" -> skipped.add(test);
                    case "failure", "error" -> {
                        String reason = reason(xml);
                        String trace = xml.getElementText();
                        failures.add(name + (test.isEmpty() ? "" : ": " + test) + ": " + reason + locate(trace));
                        traces.merge(test, trace.strip() + "\n", String::concat);
                    }
                    default -> {}
                }
            }
        }
        return new TestClass(name, seconds, tests - skipped.size() - failures.size(), skipped, failures, traces);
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
