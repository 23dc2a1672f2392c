package datapunk.lake.bench.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The unpacked release archive, which {@code ./lake test --all} builds first. */
@Tag("slow")
@TimeLimit(seconds = 600)
class ReleaseIT {
    @TempDir
    Path home;

    @BeforeEach
    void unpack() {
        String archive = System.getenv("LAKE_TEST_RELEASE");
        assumeTrue(archive != null, "no release archive was built");
        assertTrue(Shell.run("tar", "-xzf", archive, "--strip-components=1", "-C", home.toString())
                .ok());
    }

    @Test
    void isCompleteAndRunsTheDemo() throws Exception {
        var sbom = new JsonObject(Files.readString(home.resolve("sbom.cdx.json")));
        assertEquals("CycloneDX", sbom.getString("bomFormat"));
        List<String> components = sbom.getJsonArray("components").stream()
                .map(component -> ((JsonObject) component).getString("name"))
                .toList();
        assertTrue(components.containsAll(List.of("vertx-core", "postgresql", "maplibre-gl", "svelte")));
        assertTrue(components.stream().noneMatch(name -> name.startsWith("junit")));
        try (var shell = new UserShell(home)) {
            assertTrue(shell.run(0, "sha256sum -c SHA256SUMS").contains("lake.jar: OK"));
            assertTrue(shell.run(0, "./lake --version").matches("(?s)Datapunk Lake [0-9.]+\n.*"));
            assertTrue(shell.run(0, "./lake demo --exit").contains("Your access token"));
            assertTrue(Files.isDirectory(home.resolve("data/postgres")));
            assertTrue(shell.run(1, "./lake link").contains("./lake up"));
        }
    }

    @Test
    void theServerCreatesAnAotCacheUsesItAndStartsWithADamagedOne() throws Exception {
        Path folder = home.resolve("data/cache/java");
        try (var shell = new UserShell(home)) {
            shell.environment.put("aot_delay", "10");
            shell.start("./lake up", "Ctrl-C");
            shell.run(0, "until [ -f data/cache/java/*.aot ]; do sleep 1; done; ./lake stop");
            shell.environment.put("LAKE_JVM", "-Xlog:class+load:file=loaded.log");
            String fromCache = "grep -q 'datapunk.lake.app.Main source: shared objects file' loaded.log";

            shell.start("./lake up", "Ctrl-C");
            shell.run(0, fromCache + " && ./lake stop");
            try (var files = Files.newDirectoryStream(folder, "*.aot")) {
                Path cache = files.iterator().next();
                byte[] bytes = Files.readAllBytes(cache);
                Arrays.fill(bytes, 1 << 20, 2 << 20, (byte) 1);
                Files.write(cache, bytes);
            }

            assertFalse(shell.start("./lake up", "Ctrl-C").contains("[aot"));
            shell.run(0, "! " + fromCache + " && ./lake stop");
        }
    }

    @Test
    void commandsUseTheirAotCacheAndWorkWithADamagedStaleOrUnwritableOne() throws Exception {
        String fromCache = "grep -q 'SearchCommand source: shared objects file' loaded.log";
        String search = "rm -f loaded.log; LAKE_JVM=-Xlog:class+load:file=loaded.log ./lake search hotel";
        Files.writeString(home.resolve("config/lake.properties"), "lake.data = my lake\n");
        try (var shell = new UserShell(home)) {
            shell.start("./lake up", "Ctrl-C");
            shell.run(0, "until [ -f 'my lake'/cache/java/commands/*.aot ]; do sleep 1; done");

            String output = shell.run(0, "export LAKE_HEAP=300m; " + search + " && " + fromCache);

            String damage = "dd if=/dev/zero bs=1M seek=1 count=1 conv=notrunc status=none of=";
            shell.run(0, "cd 'my lake'/cache/java/commands && cp *.aot whole && " + damage + "$(ls *.aot)");
            assertEquals(output, shell.run(0, search + " && ! " + fromCache), "damaged");

            shell.run(0, "touch -d yesterday lake.jar && cd 'my lake'/cache/java/commands && cp whole *.aot");
            assertEquals(output, shell.run(0, search + " && ! " + fromCache), "stale");

            shell.run(0, "./lake stop && rm -r 'my lake'/cache/java && touch 'my lake'/cache/java");
            shell.start("./lake up", "Ctrl-C");
            assertEquals(output, shell.run(0, search + " && ! " + fromCache), "unwritable");
            shell.run(0, "./lake stop");
        }
    }

    /** No container engine is needed: the servers are local, and only their addresses differ from the Compose file. */
    @Test
    void theContainerEntryPointRunsWithTheEnvironmentOfTheComposeFile() throws Exception {
        JsonObject services = composeServices();
        for (String name : services.fieldNames()) {
            JsonObject service = services.getJsonObject(name);
            assertTrue(service.containsKey("healthcheck") && service.containsKey("user"), name);
        }
        JsonObject lake = services.getJsonObject("lake");
        String dockerfile = Files.readString(home.resolve("config/docker/Dockerfile"));
        int port = FreePorts.one();
        Files.createSymbolicLink(Files.createDirectory(home.resolve("bin")).resolve("lake"), home.resolve("lake"));
        Files.writeString(home.resolve("track.gpx"), """
                <gpx version="1.1" xmlns="http://www.topografix.com/GPX/1/1"><trk><trkseg>
                <trkpt lat="52.52" lon="13.40"><time>2020-05-01T10:00:00Z</time></trkpt></trkseg></trk></gpx>
                """);
        try (var shell = new UserShell(home)) {
            for (String variable : instruction(dockerfile, "ENV").split(" ", -1)) {
                shell.environment.put(variable.split("=", 2)[0], variable.split("=", 2)[1]);
            }
            lake.getJsonObject("environment").forEach(e -> shell.environment.put(e.getKey(), (String) e.getValue()));
            shell.environment.merge("PATH", home + "/bin", (path, bin) -> bin + ":" + path);
            shell.environment.replace("LAKE_DATA", home + "/volume");
            shell.environment.replace("LAKE_PORT", Integer.toString(port));
            shell.environment.replace(
                    "LAKE_DATABASE_URL", databaseAsInThePostgisImage().url());
            shell.environment.replace("LAKE_REDIS_URL", TestServers.redisUrl());

            String entryPoint = words(new JsonArray(instruction(dockerfile, "ENTRYPOINT"))) + " "
                    + words(new JsonArray(instruction(dockerfile, "CMD")));
            String log = shell.start(entryPoint, "Ctrl-C");
            assertTrue(log.contains("http://localhost:8080/") && !log.contains("no effect"), log);
            String check = words(lake.getJsonObject("healthcheck").getJsonArray("test"));
            shell.run(0, check.replaceFirst("^CMD ", "").replace(":8080", ":" + port));
            shell.run(0, "lake import track.gpx && lake backup backup");
            assertTrue(shell.run(1, "lake up").contains("docker compose exec lake lake stop"));
            shell.run(0, "lake stop");
            shell.environment.replace(
                    "LAKE_DATABASE_URL", databaseAsInThePostgisImage().url());
            shell.run(0, "lake restore backup");
            assertEquals("1\n", shell.run(0, "lake db -- -Atc 'select count(*) from fix'"));
        }
    }

    /** The services as Docker Compose reads them, after it has validated the file. */
    private JsonObject composeServices() {
        String compose = System.getenv("LAKE_TEST_COMPOSE");
        assumeTrue(compose != null, "Docker Compose is not installed");
        String file = home.resolve("config/docker/compose.yaml").toString();
        Shell.Result withoutPassword = Shell.run(compose, "-f", file, "config");
        assertTrue(!withoutPassword.ok() && withoutPassword.output().contains("DATABASE_PASSWORD"));
        Shell.Result config = Shell.run("env", "DATABASE_PASSWORD=x", compose, "-f", file, "config", "--format=json");
        assertTrue(config.ok(), config::output);
        return new JsonObject(config.output()).getJsonObject("services");
    }

    /** The image installs more extensions, one of which has its own table named {@code place}. */
    private static TestDatabase databaseAsInThePostgisImage() throws Exception {
        TestDatabase database = TestServers.database();
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute("create extension if not exists postgis_topology cascade");
            statement.execute("create extension if not exists postgis_tiger_geocoder cascade");
        }
        return database;
    }

    private static String instruction(String dockerfile, String name) {
        return Pattern.compile("(?m)^" + name + " (.*)$")
                .matcher(dockerfile)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String words(JsonArray array) {
        return array.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
