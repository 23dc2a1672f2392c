package datapunk.lake.app.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Docker build runs {@code ./lake release} on only those files that its ignore list admits. */
class DockerContextTest {
    private static final Path ROOT = Path.of("../..");

    private final List<String> rules = readCode("config/docker/Dockerfile.dockerignore");

    DockerContextTest() throws IOException {}

    @Test
    void everySourceThatTheReleaseScriptOrMavenNamesIsAdmitted() throws IOException {
        List<Path> needed = new ArrayList<>();
        for (String line : readCode("tools/release/archive.sh")) {
            String expanded =
                    line.replace("\"", "").replace("$lib/", "modules/app/").replace("$home/", "");
            Stream.of(expanded.split("[\\s;<>]+", -1))
                    .filter(word -> word.matches("\\w[\\w./-]*"))
                    .forEach(word -> needed.add(Path.of(word)));
        }
        try (Stream<Path> modules = Files.list(ROOT.resolve("modules"))) {
            for (Path pom : modules.map(module -> module.resolve("pom.xml"))
                    .filter(Files::exists)
                    .toList()) {
                needed.add(ROOT.relativize(pom));
                Pattern.compile("\\.\\./\\.\\./([\\w./-]+)")
                        .matcher(Files.readString(pom))
                        .results()
                        .forEach(found -> needed.add(Path.of(found.group(1))));
            }
        }
        needed.removeIf(
                path -> Files.notExists(ROOT.resolve(path)) || path.toString().matches("(.*/)?(target|dist)(/.*)?"));
        List<String> examples =
                List.of("docs", "modules/app/serve.sh", "config/monitoring/prometheus-rules.yaml", "webroot/build.sh");
        assertTrue(needed.containsAll(examples.stream().map(Path::of).toList()), needed::toString);
        assertEquals(
                List.of(), needed.stream().filter(path -> !isAdmitted(path)).toList());
    }

    @Test
    void passwordsAndDataStayOut() {
        assertEquals(
                List.of(),
                Stream.of(
                                "config/lake.properties",
                                "config/docker/.env",
                                "config/monitoring/token",
                                "data/postgres/secret",
                                "secrets/ca.key",
                                "modules/app/target/lake.jar")
                        .filter(path -> isAdmitted(Path.of(path)))
                        .toList());
    }

    /** As in Docker, the last rule that matches the path or a folder above it decides. */
    private boolean isAdmitted(Path path) {
        for (String rule : rules.reversed()) {
            var matcher = path.getFileSystem().getPathMatcher("glob:" + rule.replaceFirst("^!", ""));
            for (int names = 1; names <= path.getNameCount(); names++) {
                if (matcher.matches(path.subpath(0, names))) {
                    return rule.startsWith("!");
                }
            }
        }
        return true;
    }

    private static List<String> readCode(String file) throws IOException {
        return Files.readAllLines(ROOT.resolve(file)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
