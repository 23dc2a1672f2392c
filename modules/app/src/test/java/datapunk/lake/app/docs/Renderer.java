package datapunk.lake.app.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.app.docs.DiagramBlocks.Diagram;
import datapunk.lake.servers.Shell;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Renders diagrams with mermaid-cli. Each image ends with a hash of its source and of the theme. */
final class Renderer {
    private static final Pattern ERROR_LINE = Pattern.compile("on line (\\d+)");

    /** A shape, because not every browser applies the dark mode filter to a CSS background. */
    private static final String BACKGROUND =
            "<rect class='background' x='-100%' y='-100%' width='300%' height='300%'/>";

    private final Path root;
    private final Path tool;
    private final String style;

    Renderer(Path root) throws IOException {
        this.root = root;
        this.tool = root.resolve("tools/docs");
        this.style = BACKGROUND
                + Files.readString(tool.resolve("theme.css"))
                + Files.readString(tool.resolve("mermaid.json"))
                + Files.readString(tool.resolve("package.json"));
    }

    private String stamp(Diagram diagram) {
        return "\n<!-- source " + UUID.nameUUIDFromBytes((style + diagram.source()).getBytes(UTF_8)) + " -->\n";
    }

    boolean isCurrent(Diagram diagram) {
        Path image = root.resolve(diagram.image());
        try {
            return Files.exists(image) && Files.readString(image).endsWith(stamp(diagram));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Renders all diagrams in one browser. If that fails, halves the list to find the culprits, and returns them. */
    List<String> render(List<Diagram> diagrams, Consumer<String> progress) throws IOException {
        if (diagrams.isEmpty()) {
            return List.of();
        }
        long begun = System.nanoTime();
        Path work = Files.createDirectories(root.resolve("target/diagrams"));
        Shell.Result result = mermaidCli(diagrams, work);
        if (result.ok()) {
            for (int i = 0; i < diagrams.size(); i++) {
                String svg = Files.readString(work.resolve("out-" + (i + 1) + ".svg"));
                svg = svg.replaceFirst("<svg [^>]*>", "$0" + BACKGROUND);
                // Mermaid would confine these rules to the elements inside the image.
                svg = svg.replace("</svg>", "<style>" + Files.readString(tool.resolve("theme.css")) + "</style></svg>");
                Files.writeString(root.resolve(diagrams.get(i).image()), svg + stamp(diagrams.get(i)));
                progress.accept("Rendered " + diagrams.get(i).image());
            }
            progress.accept(String.format(Locale.ROOT, "Rendering took %.1f s", (System.nanoTime() - begun) / 1e9));
            return List.of();
        }
        if (diagrams.size() == 1 || result.output().contains("Failed to launch")) {
            return List.of(error(diagrams.getFirst(), result.output()));
        }
        List<String> errors = new ArrayList<>(render(diagrams.subList(0, diagrams.size() / 2), progress));
        errors.addAll(render(diagrams.subList(diagrams.size() / 2, diagrams.size()), progress));
        return Collections.unmodifiableList(errors);
    }

    private Shell.Result mermaidCli(List<Diagram> diagrams, Path work) throws IOException {
        String blocks = diagrams.stream()
                .map(diagram -> "```mermaid\n" + diagram.source() + "```\n")
                .collect(Collectors.joining("\n"));
        JsonArray flags = JsonArray.of("--disable-background-networking", "--disable-component-update");
        if (System.getProperty("user.name").equals("root")) {
            flags.add("--no-sandbox");
        }
        var browser = JsonObject.of("executablePath", System.getenv("LAKE_CHROMIUM"), "args", flags);
        return Shell.run(
                tool.resolve("node_modules/.bin/mmdc").toString(),
                "--quiet",
                "--backgroundColor=transparent",
                "--input=" + Files.writeString(work.resolve("in.md"), blocks),
                "--output=" + work.resolve("out.md"),
                "--configFile=" + tool.resolve("mermaid.json"),
                "--no-font-embed",
                "--puppeteerConfigFile=" + Files.writeString(work.resolve("browser.json"), browser.encode()));
    }

    /** Mermaid's message with the line of the page. Mermaid skips front matter, comments and blank lines before them. */
    static String error(Diagram diagram, String output) {
        List<String> lines = diagram.source().lines().toList();
        int first = diagram.source().startsWith("---")
                ? lines.subList(1, lines.size()).indexOf("---") + 2
                : 0;
        int reported = ERROR_LINE
                .matcher(output)
                .results()
                .mapToInt(match -> Integer.parseInt(match.group(1)))
                .findFirst()
                .orElse(1);
        int offset = IntStream.range(first, lines.size())
                .filter(i ->
                        !String.join("", lines.subList(i, lines.size())).strip().startsWith("%%"))
                .limit(reported)
                .max()
                .orElse(0);
        String message = output.lines()
                .takeWhile(line -> !line.matches("\\s+at .*|.*\\((file|https?):.*"))
                .collect(Collectors.joining("\n  "));
        return diagram.page() + ":" + (diagram.line() + offset) + ": "
                + ERROR_LINE.matcher(message).replaceAll("").replace(" :", ":");
    }
}
