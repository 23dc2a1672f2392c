package datapunk.lake.app.docs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;

/** Finds the Mermaid blocks of a page and puts each, with its image, between markers. */
final class DiagramBlocks {
    static final Path IMAGES = Path.of("docs/diagrams");

    private static final String BEGIN = "<!-- diagram -->";
    private static final String END = "<!-- /diagram -->";
    private static final Pattern EMBEDDED = Pattern.compile(
            "(?m)^" + BEGIN + "\\n(?:!\\[.*\\n|<details>.*\\n|\\n)*|^\\n?(?:</details>\\n)?" + END + "\\n");
    private static final Pattern TITLE = Pattern.compile("(?m)^\\s*accTitle:\\s*(.+)$");

    private DiagramBlocks() {}

    /** A diagram whose source starts at {@code line} of the page. Paths are relative to the project. */
    record Diagram(Path page, int line, String source, Path image) {}

    /** Returns the page with all diagrams embedded. Applying this twice changes nothing. */
    static String embed(Path page, String text, Consumer<Diagram> found) {
        String bare = EMBEDDED.matcher(text).replaceAll("");
        List<String> lines = List.of(bare.split("\n", -1));
        List<String> out = new ArrayList<>();
        Set<Path> used = new HashSet<>();
        String heading = "Diagram";
        int copied = 0;
        for (Node node = Links.PARSER.parse(bare).getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading) {
                heading = Links.text(node);
            } else if (node instanceof FencedCodeBlock block && block.getInfo().matches("mermaid(-example)?")) {
                int from = block.getSourceSpans().getFirst().getLineIndex();
                int to = block.getSourceSpans().getLast().getLineIndex() + 1;
                String title = TITLE.matcher(block.getLiteral())
                        .results()
                        .map(match -> match.group(1))
                        .findFirst()
                        .orElse(heading);
                Path image = imageOf(page, title, used);
                boolean folded = block.getInfo().equals("mermaid");
                out.addAll(lines.subList(copied, from));
                out.addAll(List.of(
                        BEGIN, "![" + title + "](" + page.resolveSibling("").relativize(image) + ")", ""));
                out.addAll(folded ? List.of("<details><summary>Mermaid source</summary>", "") : List.of());
                found.accept(new Diagram(page, out.size() + 2, block.getLiteral(), image));
                out.addAll(lines.subList(from, to));
                out.addAll(folded ? List.of("", "</details>", END) : List.of("", END));
                copied = to;
            }
        }
        out.addAll(lines.subList(copied, lines.size()));
        return String.join("\n", out);
    }

    private static Path imageOf(Path page, String title, Set<Path> used) {
        String name = (page.toString().replaceAll("^docs/([a-z]+/)?|/README\\.md$|\\.md$", "") + "-" + title)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        Path image = IMAGES.resolve(name + ".svg");
        for (int n = 2; !used.add(image); n++) {
            image = IMAGES.resolve(name + "-" + n + ".svg");
        }
        return image;
    }
}
