package datapunk.lake.bench;

import datapunk.lake.bench.live.Load;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.bus.cache.RegionStatus.Comparison;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Imports chat exports beside a binary COPY of the same rows, pages through the longest chat, and embeds the texts. */
@Command(
        name = "chats",
        description = "Import N chat messages and compare with psql's binary COPY; measure paging and embedding.",
        mixinStandardHelpOptions = true)
final class ChatsBench extends ImportBench {
    private static final int WARM_UP = 200;

    @Option(names = "--messages", defaultValue = "500000", description = "Messages (${DEFAULT-VALUE}).")
    private int messages;

    @Option(
            names = "--embedding-seconds",
            defaultValue = "60",
            description = "Stop embedding after this time, and scale its cost to all messages (${DEFAULT-VALUE}).")
    private int embeddingSeconds;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--messages", messages, 1_000, 20_000_000);
        check("--embedding-seconds", embeddingSeconds, 1, 1_000_000);
        say("writing " + messages + " messages");
        List<Path> files =
                ChatExports.write(folder.resolve("exports"), messages, ChatExports.FIRST_DAY, ChatExports.DAYS);
        ReferenceTable reference = ReferenceTable.ofItems(postgres);
        Path rows = folder.resolve("rows.bin");
        result.put("messages", messages);
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            Load load = () -> lake.importFiles(files);
            Cpu.Cost cold = importAndUndo(
                    "first import, cold", lake, postgres, messages, load, () -> reference.export("item", rows));
            Comparison warm = compare(
                    reference, postgres, rows, () -> importAndUndo("import", lake, postgres, messages, load, () -> {}));
            put("copy_wall_s", warm.copy().wall());
            put("import_wall_s", warm.importWall());
            put("wall_ratio_to_copy", warm.wallRatio());
            put("cpu_ratio_to_copy", warm.cpuRatio());
            put("cold_wall_ratio_to_copy", cold.wall() / warm.copy().wall());
            timed("import to read", lake, postgres, messages, load);
            new SearchClient(lake).awaitWords(messages);
            measurePages(lake);
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
        }
        settings.put("LAKE_SEARCH_MEANING", "true");
        try (var lake = start(folder, postgres)) {
            measureEmbedding(lake, postgres);
        }
    }

    /** Pages of 100 messages all over the longest conversation, as scrolling, a jump and a search result request them. */
    private void measurePages(LakeProcess lake) throws IOException, InterruptedException {
        String chat =
                lake.json("/api/chats?service=whatsapp&limit=200", lake.key()).getJsonArray("conversations").stream()
                        .map(JsonObject.class::cast)
                        .filter(one -> one.getString("title").equals(ChatExports.LONGEST))
                        .map(one -> "/api/chats/" + one.getString("id"))
                        .findFirst()
                        .orElseThrow(() -> new IOException("The longest conversation is not listed."));
        IntFunction<String> jump =
                i -> chat + "/messages?date=" + ChatExports.FIRST_DAY.plusDays(i * 37L % ChatExports.DAYS);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < WARM_UP; i++) {
            ids.add(lake.json(jump.apply(1_000 + i) + "&limit=1", lake.key()).getString("focus"));
        }
        List<String> anchors = List.of("before", "after", "around");
        ReadLatency.p95(
                lake,
                result,
                ImportBench::say,
                "page_ms",
                i -> i % 4 == 3
                        ? jump.apply(i)
                        : chat + "/messages?" + anchors.get(i % 4) + "=" + ids.get((i + i / WARM_UP) % ids.size()),
                WARM_UP);
        ReadLatency.p95(lake, result, ImportBench::say, "list_ms", _ -> "/api/chats", WARM_UP);
        ReadLatency.p95(lake, result, ImportBench::say, "conversation_ms", _ -> chat + "?zone=Europe/Berlin", 10);
    }

    /** The newest messages are embedded first, and their texts are like the others. */
    private void measureEmbedding(LakeProcess lake, PrivatePostgres postgres) throws IOException, InterruptedException {
        new SearchClient(lake).awaitFirstEmbedding();
        JsonObject first = readMeaning(lake);
        long total = first.getLong("embedded") + first.getLong("pending");
        Cpu.Cost cost = Cpu.of(postgres.pid(), lake.pid(), () -> {
            for (int second = 0; second < embeddingSeconds && readMeaning(lake).getLong("pending") > 0; second += 5) {
                lake.pause(5_000);
            }
        });
        long done = readMeaning(lake).getLong("embedded") - first.getLong("embedded");
        result.put("embedded_messages", total);
        put("embedding_measured_share", (double) done / total);
        put("embedding_cpu_s", cost.cpu() * total / Math.max(1, done));
    }

    private static JsonObject readMeaning(LakeProcess lake) throws IOException, InterruptedException {
        return lake.json("/api/search/status", lake.key()).getJsonObject("meaning");
    }
}
