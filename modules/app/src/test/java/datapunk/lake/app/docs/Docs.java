package datapunk.lake.app.docs;

import datapunk.lake.app.docs.DiagramBlocks.Diagram;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The documentation as it should be, compared with or written to the files of a project. */
final class Docs {
    private static final Set<String> SKIPPED = Set.of("target", "node_modules", "dist", "src");
    private static final String FIX = " Run: ./lake docs build";

    private final Path root;
    private final Renderer renderer;
    private final Map<Path, String> pages = new TreeMap<>();
    private final List<Diagram> diagrams = new ArrayList<>();

    /** Takes the generated texts by their path in the project, and reads all other Markdown files. */
    Docs(Path root, Map<String, String> generated) throws IOException {
        this.root = root;
        this.renderer = new Renderer(root);
        readPages();
        generated.forEach((name, text) -> pages.put(Path.of(name), text));
        pages.replaceAll((page, text) -> DiagramBlocks.embed(page, text, diagrams::add));
    }

    private void readPages() throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean ours = folder.equals(root)
                        || (root.relativize(folder).toString().matches("(docs|modules|tools|webroot)(/.*)?")
                                && !SKIPPED.contains(folder.getFileName().toString()));
                return ours ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.toString().endsWith(".md")) {
                    pages.put(root.relativize(file), Files.readString(file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Writes what is out of date, and returns the problems that remain. */
    List<String> build(Consumer<String> progress) throws IOException {
        for (Path page : stalePages()) {
            Files.writeString(root.resolve(page), pages.get(page));
            progress.accept("Updated " + page);
        }
        for (Path image : unusedImages()) {
            Files.delete(root.resolve(image));
            progress.accept("Deleted " + image);
        }
        List<String> errors = renderer.render(staleDiagrams(), progress);
        return errors.isEmpty() ? check() : errors;
    }

    /** Returns the problems, each starting with a file name. */
    List<String> check() throws IOException {
        List<String> problems = new ArrayList<>();
        stalePages().forEach(page -> problems.add(page + ": out of date." + FIX));
        staleDiagrams().forEach(d -> problems.add(d.page() + ":" + d.line() + ": the image is out of date." + FIX));
        unusedImages().forEach(image -> problems.add(image + ": no page uses this image." + FIX));
        problems.addAll(Links.broken(root, pages));
        return problems;
    }

    private List<Path> stalePages() throws IOException {
        List<Path> stale = new ArrayList<>();
        for (Map.Entry<Path, String> page : pages.entrySet()) {
            Path file = root.resolve(page.getKey());
            if (!Files.exists(file) || !Files.readString(file).equals(page.getValue())) {
                stale.add(page.getKey());
            }
        }
        return stale;
    }

    private List<Diagram> staleDiagrams() {
        return diagrams.stream().filter(diagram -> !renderer.isCurrent(diagram)).toList();
    }

    private List<Path> unusedImages() throws IOException {
        try (Stream<Path> images = Files.list(Files.createDirectories(root.resolve(DiagramBlocks.IMAGES)))) {
            return images.map(root::relativize)
                    .filter(image -> image.toString().endsWith(".svg"))
                    .filter(image -> diagrams.stream().noneMatch(d -> d.image().equals(image)))
                    .toList();
        }
    }
}
