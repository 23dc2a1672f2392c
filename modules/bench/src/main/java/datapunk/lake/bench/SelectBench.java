package datapunk.lake.bench;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Selects a person with a long chat, and compares deleting the selection with deleting that conversation as a whole. */
@Command(
        name = "select",
        description = "Hide, restore and delete a large selection, and compare with deleting one conversation.",
        mixinStandardHelpOptions = true)
final class SelectBench extends ServerBench {
    private static final int POLL_MILLIS = 100;

    @Option(names = "--items", defaultValue = "50000", description = "Selected messages (${DEFAULT-VALUE}).")
    private int items;

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--items", items, 1_000, SelectionApi.MAX_ITEMS);
        List<Path> files =
                ChatExports.write(folder.resolve("chats"), 5 * items, ChatExports.FIRST_DAY, ChatExports.DAYS);
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            load(lake, files, 5L * items);
            var selection = new JsonObject();
            time(
                    "preview",
                    () -> selection.mergeIn(
                            lake.post("/api/selections", JsonObject.of("person", "whatsapp:" + ChatExports.LONGEST))));
            put("items", selection.getInteger("total"));
            String path = "/api/selections/" + selection.getString("id");
            time("files", () -> lake.json(path + "/files", lake.key()));
            time(
                    "export",
                    () -> lake.get("/api/export?format=ndjson&selection=" + selection.getString("id"), lake.key()));
            time("hide", () -> act(lake, path, "hide"));
            time("list_removed", () -> lake.json("/api/items/removed", lake.key()));
            time("restore", () -> act(lake, path, "restore"));

            new SearchClient(lake).awaitWords(5L * items);
            String conversation = lake.json("/api/chats?person=whatsapp:Friend%200", lake.key())
                    .getJsonArray("conversations")
                    .getJsonObject(0)
                    .getString("id");
            time(
                    "conversation_dry_run",
                    () -> lake.post("/api/items/delete", JsonObject.of("ids", List.of(conversation), "dryRun", true)));
            time("delete", () -> act(lake, path, "delete"));
            put("delete_ratio", result.getDouble("delete_seconds") / result.getDouble("conversation_dry_run_seconds"));

            Path newer = folder.resolve("chats").resolve("WhatsApp Chat with " + ChatExports.LONGEST + ".txt");
            Files.writeString(newer, "31/12/2024, 10:00 - Me: A new message\n", StandardOpenOption.APPEND);
            time(
                    "newer_export",
                    () -> put(
                            "newer_export_stored",
                            lake.awaitEnd(lake.importFile(newer)).getLong("stored")));
        }
    }

    private static void load(LakeProcess lake, List<Path> files, long messages)
            throws IOException, InterruptedException {
        lake.awaitEnd(lake.importFiles(files));
        new SearchClient(lake).awaitWords(messages);
    }

    private static void act(LakeProcess lake, String path, String action) throws IOException, InterruptedException {
        JsonObject selection = lake.post(path + "/" + action, JsonObject.of());
        while (selection.getString("status").equals("running")) {
            lake.pause(POLL_MILLIS);
            selection = lake.json(path, lake.key());
        }
        if (!selection.getString("status").equals("done") || selection.getInteger("missing") > 0) {
            throw new IOException("the action did not reach every item: " + selection);
        }
    }

    private void time(String name, Step step) throws IOException, InterruptedException {
        long start = System.nanoTime();
        step.run();
        put(name + "_seconds", (System.nanoTime() - start) / 1e9);
        say(name + ": " + result.getDouble(name + "_seconds") + " s");
    }
}
