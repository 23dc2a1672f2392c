package datapunk.lake.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import datapunk.lake.app.BusEndpoints.Endpoint;
import datapunk.lake.app.FormatsPage.Speed;
import datapunk.lake.formats.FormatReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Pages that are generated from the code, and the headings of every module's README. After a change of calls, topics or
 * modules, {@code -Dlake.docs.write=true} writes the pages again.
 */
class DocsTest {
    private static final Path DOCS = SourceFiles.MODULES.resolveSibling("docs");
    private static final List<String> HEADINGS =
            List.of("Purpose", "API", "Dependencies", "Data flow", "Where to start", "Tests");

    private static void agrees(String page, String drawn) throws IOException {
        Path file = DOCS.resolve(page);
        if (Boolean.getBoolean("lake.docs.write")) {
            Files.writeString(file, drawn);
        }
        String kept = Files.exists(file) ? Files.readString(file) : "";
        assertEquals(drawn, kept, () -> page + " has drifted; run this test with -Dlake.docs.write=true");
    }

    @Test
    void theBusPageIsUpToDate() throws IOException {
        var lake = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("datapunk.lake");
        List<Endpoint> endpoints = BusEndpoints.of(lake);
        assertTrue(endpoints.size() > 25, () -> endpoints.size() + " calls and topics");
        agrees("bus.md", busPage(endpoints, BusEndpoints.comments(SourceFiles.ofTheLake())));
    }

    @Test
    void theModulesPageIsUpToDate() throws IOException {
        agrees("modules.md", ModulesPage.draw(ModulePoms.all()));
    }

    /** {@code formats.csv} holds what {@code ./lake bench formats --record} measured: format, records a second, ratio. */
    @Test
    void theFormatsPageIsUpToDate() throws IOException {
        Map<String, Speed> speeds = new TreeMap<>();
        for (String line : Files.readAllLines(DOCS.resolve("formats.csv"))) {
            String[] cells = line.split(",", -1);
            speeds.put(cells[0], new Speed(Long.parseLong(cells[1]), Double.parseDouble(cells[2])));
        }
        agrees("formats.md", FormatsPage.draw(FormatReaders.standard().all(), speeds));
    }

    @Test
    void everyModuleHasAReadmeWithTheSameHeadings() throws IOException {
        Map<String, List<String>> wrong = new TreeMap<>();
        for (ModulePoms.ModulePom modulePom : ModulePoms.all()) {
            Path readme = SourceFiles.MODULES.resolve(modulePom.name()).resolve("README.md");
            List<String> headings = !Files.exists(readme)
                    ? List.of()
                    : Files.readAllLines(readme).stream()
                            .filter(line -> line.startsWith("## "))
                            .map(line -> line.substring(3))
                            .toList();
            if (!headings.equals(HEADINGS)) {
                wrong.put(modulePom.name(), headings);
            }
        }
        assertEquals(Map.of(), wrong);
    }

    private static final Pattern LINK = Pattern.compile("\\S*https?://\\S+");

    /** Lines that are too long; a link that cannot be broken may be. */
    private static List<String> longLines(String page, String text) {
        return text.lines()
                .filter(line -> line.codePointCount(0, line.length()) > MarkdownText.LINE
                        && !LINK.matcher(line.strip()).matches())
                .map(line -> page + ": " + line)
                .toList();
    }

    @Test
    void linesOfDocumentsHaveAtMostAHundredCharacters() throws IOException {
        assertEquals(
                1,
                longLines("planted", "sound\n" + "x".repeat(MarkdownText.LINE + 1))
                        .size());
        var pages = new ArrayList<>(List.of(DOCS.resolveSibling("README.md")));
        for (Path folder : List.of(DOCS, SourceFiles.MODULES, DOCS.resolveSibling("tools"))) {
            try (Stream<Path> files =
                    Files.find(folder, 2, (file, _) -> file.toString().endsWith(".md"))) {
                pages.addAll(files.toList());
            }
        }
        assertTrue(pages.size() > 20, () -> "" + pages);
        var tooLong = new ArrayList<String>();
        for (Path page : pages) {
            tooLong.addAll(longLines(page.toString(), Files.readString(page)));
        }
        assertEquals(List.of(), tooLong);
    }

    private static String busPage(List<Endpoint> endpoints, Map<String, String> comments) {
        var page = new StringBuilder("""
                # Calls and topics of the event bus

                Modules talk over the event bus and in no other way. `DocsTest` draws this page from the code.

                - A **call** has one question and one answer within its deadline. Only its owner answers it.
                - A **topic** is published by its owner to whoever subscribes.
                - Calls go down the layers web → ingest → cache → store → monitor, topics go up.

                Each constant below is the only place in the code that holds its address.
                """);
        for (String owner : List.of("web", "ingest", "cache", "store", "monitor")) {
            List<Endpoint> own =
                    endpoints.stream().filter(e -> e.owner().equals(owner)).toList();
            page.append("\n## ").append(owner).append('\n');
            if (own.isEmpty()) {
                page.append("\nNobody asks ").append(owner).append(": it is the top layer.\n");
            }
            own.stream().filter(Endpoint::isCall).forEach(e -> page.append(call(e, comments)));
            own.stream().filter(e -> !e.isCall()).forEach(e -> page.append(topic(e, comments)));
        }
        return page.toString();
    }

    private static String call(Endpoint call, Map<String, String> comments) {
        return entry("Call", call, comments)
                + MarkdownText.item(
                        "`" + call.types().getFirst() + "` → `" + call.types().getLast() + "` within "
                                + words(call.deadline().orElseThrow()))
                + MarkdownText.item("answered by " + names(call.providers()))
                + MarkdownText.item("asked by " + names(call.consumers()));
    }

    private static String topic(Endpoint topic, Map<String, String> comments) {
        return entry("Topic", topic, comments)
                + MarkdownText.item("`" + topic.types().getFirst() + "`")
                + MarkdownText.item("published by " + names(topic.providers()))
                + MarkdownText.item("subscribed by " + names(topic.consumers()));
    }

    private static String entry(String kind, Endpoint endpoint, Map<String, String> comments) {
        return "\n### " + endpoint.constant() + "\n\n"
                + MarkdownText.paragraph(comments.getOrDefault(endpoint.constant(), ""))
                + "\n"
                + MarkdownText.item(kind + " `" + endpoint.address() + "`");
    }

    private static String names(SortedSet<String> classes) {
        return classes.isEmpty()
                ? "nobody yet"
                : "`" + String.join("`, `", classes).replace('$', '.') + "`";
    }

    private static String words(Duration deadline) {
        return deadline.toSecondsPart() == 0 ? deadline.toMinutes() + " min" : deadline.toSeconds() + " s";
    }
}
