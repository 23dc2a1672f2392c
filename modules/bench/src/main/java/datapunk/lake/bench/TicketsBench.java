package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how the work on bookings and their payments grows when all have one type, route and price. */
@Command(
        name = "tickets",
        description = "Import, hide and add up N train tickets with their payments, and then ten times as many.",
        mixinStandardHelpOptions = true)
final class TicketsBench extends ServerBench {
    private static final int REPEATS = 10;

    @Option(names = "--tickets", defaultValue = "300", description = "Tickets at first (${DEFAULT-VALUE}).")
    private int tickets;

    @Option(names = "--minutes", defaultValue = "1440", description = "Time between two tickets (${DEFAULT-VALUE}).")
    private int minutes;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--tickets", tickets, 1, 100_000);
        check("--minutes", minutes, 0, 1440);
        settings.put("LAKE_SEARCH_MEANING", "false");
        Map<String, Double> few = measure(folder, postgres, tickets);
        Map<String, Double> many = measure(folder, postgres, 10 * tickets);
        many.forEach((name, seconds) -> {
            double before = few.getOrDefault(name, Double.NaN);
            put(name + "_cpu_s", before);
            put(name + "_tenfold_cpu_s", seconds);
            put(name + "_tenfold_ratio", seconds / before);
        });
    }

    /** Returns the CPU seconds of each step in a new lake: PostgreSQL's for writes, and also the server's for spending. */
    private Map<String, Double> measure(Path folder, PrivatePostgres postgres, int count)
            throws IOException, InterruptedException {
        var data = new TrainTickets(minutes);
        Map<String, Double> seconds = new LinkedHashMap<>();
        try (var lake = startEmpty(folder, postgres, "tickets", "", List.of())) {
            Path mailbox = data.writeEmails(folder.resolve("tickets.mbox"), 0, count);
            Cpu.Work load = () -> lake.awaitEnd(lake.importFile(mailbox));
            seconds.put("import", Cpu.of(postgres.pid(), lake.pid(), load).database());
            int listed = lake.json("/api/bookings?limit=1", lake.key()).getInteger("total");
            if (listed != count) {
                throw new IOException(listed + " bookings are listed instead of " + count);
            }
            lake.awaitEnd(lake.importFile(data.writePayments(folder.resolve("payments.csv"), count)));
            new SearchClient(lake).awaitWords(count);
            Cpu.Work spending = repeat(() -> lake.json("/api/spending", lake.key()));
            spending.run();
            seconds.put("spending", Cpu.of(postgres.pid(), lake.pid(), spending).cpu() / REPEATS);
            Cpu.Work hide = repeat(hideAndRestoreEmail(lake));
            seconds.put("hide", Cpu.of(postgres.pid(), lake.pid(), hide).database() / (2 * REPEATS));
            Path next = data.writeEmails(folder.resolve("next.mbox"), count, count + 1);
            Cpu.Work add = () -> lake.awaitEnd(lake.importFile(next));
            seconds.put("one_more", Cpu.of(postgres.pid(), lake.pid(), add).database());
        }
        return seconds;
    }

    private static Cpu.Work hideAndRestoreEmail(LakeProcess lake) throws IOException, InterruptedException {
        String email = lake.json("/api/bookings?limit=1", lake.key())
                .getJsonArray("bookings")
                .getJsonObject(0)
                .getString("email");
        var request = JsonObject.of("ids", List.of(email));
        return () -> {
            lake.post("/api/items/hide", request);
            lake.post("/api/items/restore", request);
        };
    }

    private static Cpu.Work repeat(Cpu.Work work) {
        return () -> {
            for (int i = 0; i < REPEATS; i++) {
                work.run();
            }
        };
    }
}
