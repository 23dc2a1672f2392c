package datapunk.lake.bench.web;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.sample.LongLife;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonObject;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the page in a real Chromium, each time with a freshly filled lake. */
@Command(
        name = "web",
        description = "Measure the web interface in Chromium with 11 and 33 years of data.",
        mixinStandardHelpOptions = true)
public final class WebBench implements Callable<Integer> {
    private static final int LOOK_MILLIS = 1000;

    @Option(names = "--quick", description = "Measure only the 11 years.")
    private boolean quick;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    /** Writes a file. */
    private interface Content {
        void to(Path file) throws IOException;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("lake-bench");
        var result = new JsonObject();
        try {
            result.put("sample", measure("11 years, 1 million points", folder.resolve("sample"), SampleTakeout::write));
            if (!quick) {
                result.put("long", measure("33 years, 10 million points", folder.resolve("long"), WebBench::longLife));
            }
        } finally {
            FileTree.delete(folder);
        }
        System.err.println("This browser renders the map in software, which is much slower than a GPU. Other programs"
                + " running on this machine increase all browser timings.");
        if (json) {
            System.out.println(result.encode());
        }
        return 0;
    }

    private static void longLife(Path file) throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 20))) {
            zip.putNextEntry(new ZipEntry("Takeout/Location History (Timeline)/Records.json"));
            LongLife.write(zip);
            zip.closeEntry();
        }
    }

    private static JsonObject measure(String name, Path folder, Content content)
            throws IOException, InterruptedException {
        System.err.println("importing " + name);
        Path file = Files.createDirectories(folder).resolve("takeout.zip");
        content.to(file);
        try (var lake = start(folder.resolve("data"), Map.of("LAKE_CACHE_WARMING", "false"))) {
            JsonObject life = fill(lake, file);
            JsonObject values = new ServerPart(lake).measure(life).mergeIn(inBrowser("page.js", lake.url()));
            System.out.println(Goal.table(name, values));
            return values;
        }
    }

    /** Starts a lake with its own servers that needs no token. */
    static LakeProcess start(Path data, Map<String, String> settings) throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(Map.of("LAKE_OPEN", "true", "LAKE_BACKUP_KEEP", "0"));
        all.putAll(settings);
        return LakeProcess.start(
                Path.of(System.getProperty("lake.jar")),
                List.of(System.getProperty("lake.flags", "").split(" ")),
                data,
                all);
    }

    /** Imports the file and waits until everything is worked out. @return the answer of {@code /api/life} */
    static JsonObject fill(LakeProcess lake, Path file) throws IOException, InterruptedException {
        JsonObject ledger = lake.awaitEnd(lake.importFile(file));
        if (!"done".equals(ledger.getString("status"))) {
            throw new IOException("the import failed: " + ledger.encode());
        }
        JsonObject answer;
        do {
            lake.pause(LOOK_MILLIS);
            answer = lake.json("/api/life", lake.key());
        } while (answer.getJsonObject("life") == null || !lake.isUpToDate());
        lake.awaitRouteTiles();
        return answer.getJsonObject("life");
    }

    /** Runs the script that drives the browser; its last words are the values. */
    public static JsonObject inBrowser(String script, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "node",
                Path.of(System.getProperty("lake.webroot"), "measure", script).toString()));
        command.addAll(List.of(arguments));
        Process node = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String said = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (node.waitFor() != 0) {
            throw new IOException("Could not measure the web interface; see the error above. It needs Chromium (set"
                    + " LAKE_CHROMIUM to its path) and `npm ci` in webroot.");
        }
        return new JsonObject(said);
    }
}
