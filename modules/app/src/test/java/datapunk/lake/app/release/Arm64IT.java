package datapunk.lake.app.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be checked for 64-bit Arm without such a machine. */
@Tag("slow")
@TimeLimit(seconds = 1200)
class Arm64IT {
    private static final int RASPBERRY_PI_5_PAGE = 16_384;
    private static final int PT_LOAD = 1;

    private final TestImage image = new TestImage("arm64");

    @TempDir
    Path release;

    @BeforeEach
    void build() {
        TestImage.unpackRelease(System.getenv("LAKE_TEST_RELEASE"), release);
        image.build(TestImage.TOOLS.resolve("arm64.Dockerfile"), release);
    }

    @Test
    void thePackagesOfTheImageAndOfItsBuildStageResolve() throws IOException {
        String packages = Pattern.compile("--no-install-recommends ([^&]+)")
                .matcher(Files.readString(release.resolve("config/docker/Dockerfile")))
                .results()
                .map(match -> match.group(1).replaceAll("[\\s\\\\]+", " "))
                .collect(Collectors.joining());
        String plan = image.run(
                0,
                "--entrypoint apt-get install --simulate --no-install-recommends " + packages
                        + "openjdk-25-jdk-headless maven nodejs npm");
        assertTrue(plan.lines().anyMatch(line -> line.matches("Inst postgresql-17-postgis-3 .*\\[arm64].*")), plan);
    }

    @Test
    void theNativeLibrariesRunInAnEmulator() throws IOException {
        String probe = NativeProbe.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(release.resolve(probe).getParent());
        Files.copy(Path.of("target/test-classes", probe), release.resolve(probe));
        String output = image.run(
                0,
                "-v " + release
                        + ":/lake:ro -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp /lake/lake.jar:/lake "
                        + NativeProbe.class.getName());
        var result = new JsonObject(output.lines().toList().getLast());
        assertEquals("aarch64", result.getString("architecture"));
        assertEquals(NativeProbe.TEXT, result.getString("zstd"));
        assertEquals(42, result.getInteger("sqlite"));
        assertTrue(result.getInteger("port") > 0);
        JsonArray expected = NativeProbe.embed(release);
        double cosine = IntStream.range(0, expected.size())
                .mapToDouble(i ->
                        expected.getDouble(i) * result.getJsonArray("vector").getDouble(i))
                .sum();
        assertEquals(1, cosine, 0.01);
    }

    @Test
    void theNativeLibrariesAreAlignedForLargePages() throws IOException {
        try (var jar = new ZipFile(release.resolve("lake.jar").toFile())) {
            var libraries = jar.stream()
                    .filter(entry -> entry.getName().matches(".*aarch_?64.*\\.so"))
                    .toList();
            assertEquals(6, libraries.size(), () -> "Add new libraries to NativeProbe: " + libraries);
            for (var library : libraries) {
                var elf = ByteBuffer.wrap(jar.getInputStream(library).readAllBytes())
                        .order(ByteOrder.LITTLE_ENDIAN);
                long headers = elf.getLong(32);
                int headerSize = elf.getShort(54);
                int headerCount = elf.getShort(56);
                long alignment = IntStream.range(0, headerCount)
                        .map(i -> Math.toIntExact(headers) + i * headerSize)
                        .filter(header -> elf.getInt(header) == PT_LOAD)
                        .mapToLong(header -> elf.getLong(header + 48))
                        .min()
                        .orElseThrow();
                assertTrue(alignment >= RASPBERRY_PI_5_PAGE, library::getName);
            }
        }
    }
}
