package datapunk.lake.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.hostile.HostileFiles;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what files that are made to be expensive cost a running lake, until they can be searched. */
@Command(
        name = "hostile",
        description = "Import files that expand far beyond their size, and sync such emails from Dovecot.",
        mixinStandardHelpOptions = true)
final class HostileBench extends ServerBench {
    private static final String USER = "bench";
    private static final String ORDINARY = "ordinary.eml";

    @Option(names = "--files", defaultValue = ".*", description = "A pattern for the names of the files (all).")
    private String names = "";

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        Map<String, Supplier<byte[]>> files = new LinkedHashMap<>();
        files.put(ORDINARY, () -> createOrdinary(20_000));
        files.putAll(HostileFiles.list());
        files.keySet().removeIf(name -> !name.equals(ORDINARY) && !name.matches(names));
        try (var server = new Dovecot();
                var lake = startWithoutEmbedding(folder, postgres)) {
            server.deliver(USER, "INBOX", identify(createOrdinary(20_000), "warm-up"), Instant.now());
            String connection = SyncBench.connect(lake, server, USER);
            awaitSync(lake);
            ReferenceTable database = ReferenceTable.ofItems(postgres);
            for (Map.Entry<String, Supplier<byte[]>> file : files.entrySet()) {
                String name = file.getKey();
                byte[] bytes = file.getValue().get();
                Path path = Files.write(folder.resolve(name), identify(bytes, "file-" + name));
                Cpu.Work load = () -> {
                    lake.awaitEnd(lake.importFile(path));
                    awaitIndexes(lake);
                };
                note("import", name, Cpu.of(postgres.pid(), lake.pid(), load));
                if (name.endsWith(".eml")) {
                    long before = countEmails(database);
                    for (String place : List.of("before", "at", "after")) {
                        byte[] email = place.equals("at") ? bytes : createOrdinary(1);
                        server.deliver(USER, "INBOX", identify(email, place + "-" + name), Instant.now());
                    }
                    Cpu.Work sync = () -> {
                        lake.post(connection + "/sync", JsonObject.of());
                        awaitSync(lake);
                    };
                    note("sync", name, Cpu.of(postgres.pid(), lake.pid(), sync));
                    result.put("lost", result.getLong("lost", 0L) + before + 3 - countEmails(database));
                }
            }
            say("emails that did not arrive: " + result.getLong("lost"));
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
        }
    }

    private void note(String way, String name, Cpu.Cost cost) {
        say(way + " of " + name + ": " + cost);
        String key = way + (name.equals(ORDINARY) ? "_ordinary_cpu_s" : "_worst_cpu_s");
        if (cost.cpu() > result.getDouble(key, 0.0)) {
            put(key, cost.cpu());
        }
    }

    private static byte[] createOrdinary(int paragraphs) {
        return HostileFiles.createEmail(
                "text/html",
                "<p>The ferry leaves at <b>nine</b> from the quay.</p>\n"
                        .repeat(paragraphs)
                        .getBytes(ISO_8859_1));
    }

    /** Gives an email an ID of its own, so that it is no duplicate. */
    private static byte[] identify(byte[] file, String id) {
        return new String(file, ISO_8859_1).replace("<hostile@", "<" + id + "@").getBytes(ISO_8859_1);
    }

    private static long countEmails(ReferenceTable database) {
        return database.number("select count(*) from item where attributes::text like '%Message-ID%'");
    }

    private static void awaitSync(LakeProcess lake) throws IOException, InterruptedException {
        SyncBench.awaitSync(lake);
        awaitIndexes(lake);
    }

    private static void awaitIndexes(LakeProcess lake) throws IOException, InterruptedException {
        lake.awaitDerived(lake.key());
        new SearchClient(lake).awaitEverything();
    }
}
