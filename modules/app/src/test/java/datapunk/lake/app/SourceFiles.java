package datapunk.lake.app;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Parsed sources: those of all modules, or one that was made up to break a rule. */
public final class SourceFiles {
    /** The folder of all modules. */
    public static final Path MODULES = Path.of("").toAbsolutePath().getParent();

    private SourceFiles() {}

    /** One source. @param name its path below the folder of all modules */
    record Source(String name, String text, CompilationUnitTree unit, DocTrees trees) {

        /** The doc comment of a declaration. */
        Optional<String> comment(TreePath path) {
            return Optional.ofNullable(trees.getDocComment(path));
        }

        /** Number of lines of a declaration. */
        long lines(Tree tree) {
            LineMap lines = unit.getLineMap();
            long from = lines.getLineNumber(trees.getSourcePositions().getStartPosition(unit, tree));
            return lines.getLineNumber(trees.getSourcePositions().getEndPosition(unit, tree)) - from + 1;
        }

        /** File and line of a declaration, for messages. */
        String at(Tree tree) {
            long line =
                    unit.getLineMap().getLineNumber(trees.getSourcePositions().getStartPosition(unit, tree));
            return name + ":" + line;
        }
    }

    /** Files of all modules. @param kind main or test */
    public static List<Path> files(String kind) {
        try (Stream<Path> files = Files.walk(MODULES)) {
            return files.filter(f -> f.toString().contains("/src/" + kind + "/java/"))
                    .filter(f -> f.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The main sources of all modules. */
    static List<Source> ofTheLake() {
        var texts = new ArrayList<Text>();
        for (Path file : files("main")) {
            try {
                texts.add(new Text(MODULES.relativize(file).toString(), Files.readString(file)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return parsed(texts);
    }

    /** A made-up source. */
    static Source planted(String name, String text) {
        return parsed(List.of(new Text(name, text))).getFirst();
    }

    private static List<Source> parsed(List<Text> texts) {
        var task = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, null, _ -> {}, List.of("-proc:none"), null, texts);
        DocTrees trees = DocTrees.instance(task);
        var sources = new ArrayList<Source>();
        try {
            for (CompilationUnitTree unit : task.parse()) {
                var file = unit.getSourceFile();
                String path = file.toUri().getPath().substring(1);
                sources.add(new Source(path, file.getCharContent(true).toString(), unit, trees));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sources;
    }

    /** A source in memory. */
    private static final class Text extends SimpleJavaFileObject {
        private final String code;

        Text(String path, String code) {
            super(URI.create("string:///" + path), JavaFileObject.Kind.SOURCE);
            this.code = code;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return code;
        }
    }
}
