package datapunk.lake.bench;

import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times how long a deleted photo stays in a kept zip once that is due, beside Info-ZIP deleting the same entry. */
@Command(
        name = "rewrite",
        description = "Delete a photo from a large kept zip, and compare with zip -d.",
        mixinStandardHelpOptions = true)
final class RewriteBench extends ServerBench {
    private static final int POLL_MILLIS = 50;
    private static final String SETTLED_COPIES =
            "select count(*) from kept_originals(1) where not media_unscanned(1, import_id)";

    @Option(names = "--photos", defaultValue = "333", description = "Photos of 3 MB (${DEFAULT-VALUE}).")
    private int photos;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--photos", photos, 2, 100_000);
        BackupBench.writePhotos(folder.resolve("photos"), photos);
        time(folder, "zip -q0rm photos.zip photos");
        var database = ReferenceTable.ofItems(postgres);
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            lake.awaitEnd(lake.importFile(folder.resolve("photos.zip")));
            lake.awaitDerived(lake.key());
            while (database.number(SETTLED_COPIES) == 0) {
                lake.pause(POLL_MILLIS);
            }
            JsonObject photo = lake.json("/api/search?mode=words&q=DSC_1.jpg", lake.key())
                    .getJsonArray("results")
                    .getJsonObject(0);
            Path kept = findKept(folder.resolve("data/uploads"));
            time(folder, "true");

            long start = System.nanoTime();
            lake.post("/api/items/delete", JsonObject.of("ids", List.of(photo.getString("id"))));
            database.run("update upload_rewrite set due = now()");
            while (database.number("select count(*) from upload_rewrite where state = 'waiting'") > 0) {
                lake.pause(POLL_MILLIS);
            }
            put("rewritten_seconds", (System.nanoTime() - start) / 1e9);
            while (Files.exists(kept)) {
                lake.pause(POLL_MILLIS);
            }
            put("former_file_gone_seconds", (System.nanoTime() - start) / 1e9);
        }
        put("zip_seconds", time(folder, "zip -qd photos.zip photos/DSC_1.jpg"));
    }

    private static Path findKept(Path uploads) throws IOException {
        try (Stream<Path> files = Files.walk(uploads)) {
            return files.filter(file -> file.getFileName().toString().matches("[0-9a-f]{64}"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Runs a command until the disk has all that was written. */
    private static double time(Path folder, String command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = new ProcessBuilder("sh", "-c", command + " && sync")
                .directory(folder.toFile())
                .inheritIO()
                .start();
        if (process.waitFor() != 0) {
            throw new IOException("This command failed: " + command);
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
