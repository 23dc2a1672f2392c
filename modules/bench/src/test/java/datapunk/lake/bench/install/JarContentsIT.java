package datapunk.lake.bench.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** What the jar has of the libraries with native code. */
class JarContentsIT {

    private static final String JAR = System.getProperty("lake.jar", "../app/target/lake.jar");

    private static List<String> files(String pattern) throws IOException {
        try (var jar = new ZipFile(JAR)) {
            return jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void hasNoCodeOfDjlThatCouldSendTelemetryOrDownload() throws IOException {
        assertEquals(
                List.of(
                        "ai/djl/huggingface/tokenizers/jni/CharSpan.class",
                        "ai/djl/huggingface/tokenizers/jni/TokenizersLibrary.class"),
                files(".*(ai.djl|dev/langchain4j).*"));
    }

    @Test
    void hasPicocliInAFormatThatTheAotCacheAccepts() throws IOException {
        try (var jar = new ZipFile(JAR)) {
            byte[] bytes = jar.getInputStream(jar.getEntry("picocli/CommandLine.class"))
                    .readAllBytes();
            assertEquals(ClassFile.JAVA_8_VERSION, ClassFile.of().parse(bytes).majorVersion());
        }
    }

    @Test
    void hasZstandardOnlyForSupportedSystems() throws IOException {
        assertEquals(
                List.of("darwin/aarch64", "darwin/x86_64", "linux/aarch64", "linux/amd64"),
                files(".*/libzstd-jni.*").stream()
                        .map(name -> name.substring(0, name.lastIndexOf('/')))
                        .toList());
    }

    @Test
    void hasThreeLibrariesForEachPlatformAndNoDebugSymbols() throws IOException {
        List<String> libraries = files("(ai/onnxruntime/native|native/lib)/.*");
        assertEquals(9, libraries.size(), libraries::toString);
        assertTrue(
                libraries.stream()
                        .allMatch(name -> name.matches(".*/(linux-\\w+|osx-aarch64)/(cpu/)?\\w+\\.(so|dylib)")),
                libraries::toString);
    }
}
