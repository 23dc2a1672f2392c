package datapunk.lake.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./lake gen reader NAME} writes a reader, a test and a sample that compile and fit each other. */
class NewReaderTest {
    private static final Path PROJECT = SourceFiles.MODULES.getParent();

    private static String run(Path folder, String... words) throws Exception {
        var command = new ArrayList<>(List.of("/bin/sh", "lake", "gen", "reader"));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    @Test
    void theBeginningOfAReaderCompilesAndRecognisesItsSample(@TempDir Path folder) throws Exception {
        Files.copy(PROJECT.resolve("lake"), folder.resolve("lake"));
        Files.copy(
                PROJECT.resolve("modules/app/checkout.sh"),
                Files.createDirectories(folder.resolve("modules/app")).resolve("checkout.sh"));
        Path tools = Files.createDirectories(folder.resolve("tools/reader"));
        try (Stream<Path> templates = Files.list(PROJECT.resolve("tools/reader"))) {
            for (Path template : templates.toList()) {
                Files.copy(template, tools.resolve(template.getFileName()));
            }
        }
        Path sources = folder.resolve("modules/formats/src");
        Path services = Files.createDirectories(sources.resolve("main/resources/META-INF/services"));
        Files.createDirectories(sources.resolve("test/resources/samples"));

        assertTrue(run(folder, "Made Up").contains("lower-case"));
        String said = run(folder, "made-up");
        assertTrue(said.contains("docs/development/extending.md"), said);
        assertTrue(run(folder, "made-up").contains("already"));
        assertEquals(
                List.of("datapunk.lake.formats.madeup.MadeUpReader"),
                Files.readAllLines(services.resolve(FormatReader.class.getName())));

        List<String> options = new ArrayList<>(List.of(
                "-d",
                Files.createDirectories(folder.resolve("classes")).toString(),
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path")
                        + File.pathSeparator
                        + SourceFiles.MODULES.resolve("formats/target/test-classes")));
        try (Stream<Path> files = Files.walk(sources)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(options::add);
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options.toArray(new String[0])));
        URL[] classes = {folder.resolve("classes/").toUri().toURL()};
        try (var loader = new URLClassLoader(classes, FormatReader.class.getClassLoader())) {
            var reader = (FormatReader) loader.loadClass("datapunk.lake.formats.madeup.MadeUpReader")
                    .getConstructor()
                    .newInstance();
            byte[] sample = Files.readAllBytes(sources.resolve("test/resources/samples/made-up.json"));
            assertEquals(90, reader.certainty(new ContentHead(sample)));
        }
    }
}
