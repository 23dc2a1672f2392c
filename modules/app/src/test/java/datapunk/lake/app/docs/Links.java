package datapunk.lake.app.docs;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/** Checks links to files and headings of the project. External links are not fetched. */
final class Links {
    static final Parser PARSER = Parser.builder()
            .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
            .build();

    private Links() {}

    static List<String> broken(Path root, Map<Path, String> pages) {
        List<String> broken = new ArrayList<>();
        pages.forEach((page, text) -> descendants(PARSER.parse(text)).forEach(node -> {
            String target = node instanceof Link link
                    ? link.getDestination()
                    : node instanceof Image image ? image.getDestination() : "";
            if (!target.isEmpty() && !target.matches("[a-z]+:.*") && !exists(root, pages, page, target)) {
                int line = node.getSourceSpans().getFirst().getLineIndex() + 1;
                broken.add(page + ":" + line + ": broken link to " + target);
            }
        }));
        return broken;
    }

    private static boolean exists(Path root, Map<Path, String> pages, Path page, String target) {
        String[] parts = URLDecoder.decode(target, StandardCharsets.UTF_8).split("#", 2);
        Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
        if (!pages.containsKey(file)) {
            return !file.startsWith("..") && !file.isAbsolute() && Files.exists(root.resolve(file));
        }
        return parts.length == 1 || anchors(pages.get(file)).contains(parts[1]);
    }

    private static Set<String> anchors(String text) {
        Set<String> anchors = new HashSet<>();
        descendants(PARSER.parse(text)).filter(Heading.class::isInstance).forEach(heading -> {
            String anchor = anchor(text(heading));
            int repeated = 0;
            while (!anchors.add(repeated == 0 ? anchor : anchor + "-" + repeated)) {
                repeated++;
            }
        });
        return anchors;
    }

    /** The anchor that GitHub gives a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "").replace(' ', '-');
    }

    static String text(Node parent) {
        return descendants(parent)
                .map(node -> node instanceof Text text
                        ? text.getLiteral()
                        : node instanceof Code code ? code.getLiteral() : "")
                .collect(Collectors.joining());
    }

    private static Stream<Node> descendants(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext)
                .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }
}
