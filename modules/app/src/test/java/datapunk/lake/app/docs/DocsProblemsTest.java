package datapunk.lake.app.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.app.docs.DiagramBlocks.Diagram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The documentation check finds planted faults. */
class DocsProblemsTest {
    private static final String FIX = " Run: ./lake docs build";

    @TempDir
    Path root;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    private List<String> check(Map<String, String> generated) throws IOException {
        for (String file : List.of("theme.css", "mermaid.json", "package.json")) {
            write("tools/docs/" + file, "");
        }
        return new Docs(root, generated).check();
    }

    @Test
    void findsBrokenLinksToFilesAndHeadings() throws IOException {
        write("docs/a.md", "# The `a` page\n\n## Twice\n\n## Twice\n");
        write("README.md", """
                [ok](docs/a.md#the-a-page) [ok](docs/a.md#twice-1) [ok](https://example.org) `[code](none)`
                [heading](docs/a.md#none)
                ![image](none.png)
                """);
        assertEquals(
                List.of("README.md:2: broken link to docs/a.md#none", "README.md:3: broken link to none.png"),
                check(Map.of()));
    }

    @Test
    void findsStaleReferencesAndImages() throws IOException {
        write("docs/reference.md", "old\n");
        write("docs/a.md", DiagramBlocks.embed(Path.of("docs/a.md"), "# Flow\n\n```mermaid\ngraph LR\n```\n", _ -> {}));
        write("docs/diagrams/a-flow.svg", "<svg/>\n<!-- source other -->\n");
        write("docs/diagrams/left.svg", "<svg/>");
        assertEquals(
                List.of(
                        "docs/reference.md: out of date." + FIX,
                        "docs/a.md:9: the image is out of date." + FIX,
                        "docs/diagrams/left.svg: no page uses this image." + FIX),
                check(Map.of("docs/reference.md", "new\n")));
    }

    @Test
    void embeddingIsRepeatableAndKnowsTheLineOfEachSource() {
        String text =
                "# A\n\n```mermaid\ngraph LR\n```\n\ntext\n\n```mermaid-example\ngraph TD\n```\n\n````text\n```mermaid\n````\n";
        List<Diagram> found = new ArrayList<>();
        String embedded = DiagramBlocks.embed(Path.of("README.md"), text, found::add);
        assertEquals(embedded, DiagramBlocks.embed(Path.of("README.md"), embedded, _ -> {}));
        assertEquals(2, found.stream().map(Diagram::image).distinct().count());
        List<String> lines = embedded.lines().toList();
        found.forEach(diagram -> assertEquals(diagram.source().strip(), lines.get(diagram.line() - 1)));
    }

    @Test
    void aSyntaxErrorNamesTheLineOfThePage() {
        var diagram =
                new Diagram(Path.of("a.md"), 10, "---\ntitle: x\n---\ngraph LR\n\n  %% note\n  a -> b\n", Path.of("x"));
        assertEquals(
                "a.md:16: Error: Parse error:\n  Expecting",
                Renderer.error(diagram, "Error: Parse error on line 2:\nExpecting\n    at parse"));
    }
}
