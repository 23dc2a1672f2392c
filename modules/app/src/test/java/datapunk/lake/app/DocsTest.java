package datapunk.lake.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The headings of every module's README, the line length and tables of all pages, and references to them. */
class DocsTest {
    private static final Path DOCS = SourceFiles.MODULES.resolveSibling("docs");
    private static final List<String> HEADINGS =
            List.of("Purpose", "API", "Dependencies", "Data flow", "Where to start", "Tests");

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

    private static final Pattern LINK = Pattern.compile("\\S*https?://\\S+|!\\[.*]\\(\\S+\\)");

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
        var tooLong = new ArrayList<String>();
        for (Path page : pages()) {
            tooLong.addAll(longLines(page.toString(), Files.readString(page)));
        }
        assertEquals(List.of(), tooLong);
    }

    @Test
    void allRowsOfATableHaveTheSameNumberOfCells() throws IOException {
        assertEquals(List.of("| 1 |"), unevenRows(List.of("| a | b |", "| 1 \\| 2 | 3 |", "| 1 |", "", "| c |")));
        for (Path page : pages()) {
            assertEquals(List.of(), unevenRows(Files.readAllLines(page)), page::toString);
        }
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        String index = Files.readString(DOCS.resolve("README.md"));
        List<String> unlisted = pages().stream()
                .filter(page -> DOCS.equals(page.getParent().getParent()))
                .map(page -> DOCS.relativize(page).toString())
                .filter(page -> !index.contains("(" + page + ")"))
                .toList();
        assertEquals(List.of(), unlisted);
    }

    /** Recorded releases and migrations are exempt, because they never change. */
    @Test
    void pagesThatMessagesAndSettingsNameExist() throws IOException {
        Pattern page = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");
        var folders = new ArrayList<>(List.of(DOCS.resolveSibling("config"), DOCS.resolveSibling("webroot/src")));
        ModulePoms.all().forEach(pom -> folders.add(SourceFiles.MODULES.resolve(pom.name() + "/src/main")));
        folders.remove(SourceFiles.MODULES.resolve("acceptance/src/main")); // It has only tests.
        Map<String, Path> named = new TreeMap<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(DocsTest::canNamePages).toList()) {
                    page.matcher(Files.readString(file)).results().forEach(match -> named.put(match.group(), file));
                }
            }
        }
        assertTrue(named.containsKey("docs/operating/remote-access.md"), named::toString);
        named.keySet().removeIf(name -> Files.exists(DOCS.resolveSibling(name)));
        assertEquals(Map.of(), named);
    }

    private static boolean canNamePages(Path file) {
        return file.toString().matches(".*\\.(java|ts|svelte|yaml|properties|template)");
    }

    private static List<String> unevenRows(List<String> lines) {
        var uneven = new ArrayList<String>();
        long header = 0;
        for (String line : lines) {
            long bars = line.replace("\\|", "").chars().filter(c -> c == '|').count();
            if (!line.startsWith("|")) {
                header = 0;
            } else if (header == 0) {
                header = bars;
            } else if (bars != header) {
                uneven.add(line);
            }
        }
        return uneven;
    }

    private static List<Path> pages() throws IOException {
        var pages = new ArrayList<>(List.of(DOCS.resolveSibling("README.md")));
        for (Path folder : List.of(DOCS, SourceFiles.MODULES, DOCS.resolveSibling("tools"))) {
            try (Stream<Path> files = Files.find(
                    folder,
                    folder.equals(DOCS) ? 4 : 2,
                    (file, _) -> file.toString().endsWith(".md"))) {
                pages.addAll(files.toList());
            }
        }
        assertTrue(pages.size() > 20, () -> "" + pages);
        return pages;
    }
}
