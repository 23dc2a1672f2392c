package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.MailCorpus;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Syncs a mailbox from Dovecot, beside a bare fetch and an import of the same emails. */
@Command(
        name = "sync",
        description = "Sync N emails from Dovecot, beside a bare fetch plus an import of the same mbox.",
        mixinStandardHelpOptions = true)
final class SyncBench extends ServerBench {
    private static final String USER = "bench";
    private static final int RUNS = 3;
    private static final Pattern BODIES = Pattern.compile("body_count=(\\d+)");

    @Option(names = "--emails", defaultValue = "20000", description = "Emails (${DEFAULT-VALUE}).")
    private int emails;

    private record Run(double fetch, double load, double sync, long refetched, long lost, long doubled) {}

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--emails", emails, 100, 100_000);
        List<String> corpus = MailCorpus.load(Path.of(System.getProperty("lake.corpus", "target/mail-corpus")));
        Path mbox = folder.resolve("All mail.mbox");
        try (var server = new Dovecot();
                var lake = startWithoutEmbedding(folder, postgres)) {
            MailCorpus.deliver(
                    IntStream.range(0, emails)
                            .mapToObj(i -> corpus.get(i % corpus.size())
                                    .replaceAll(
                                            "(?im)^((?:message-id|in-reply-to|references):\\s*<?)",
                                            "$1" + i / corpus.size() + "."))
                            .toList(),
                    server,
                    USER,
                    mbox);
            ReferenceTable database = ReferenceTable.ofItems(postgres);
            say("warm-up: " + compare(server, lake, database, mbox));
            List<Run> runs = new ArrayList<>();
            for (int i = 0; i < RUNS; i++) {
                runs.add(compare(server, lake, database, mbox));
                say(runs.getLast().toString());
            }
            result.put("emails", emails);
            put("mbox_mb", Files.size(mbox) / 1e6);
            put("fetch_s", median(runs, Run::fetch));
            put("import_s", median(runs, Run::load));
            put("sync_s", median(runs, Run::sync));
            put("sync_ratio", median(runs, run -> run.sync() / (run.fetch() + run.load())));
            result.put("refetched", runs.stream().mapToLong(Run::refetched).sum())
                    .put("lost", runs.stream().mapToLong(Run::lost).sum())
                    .put("doubled", runs.stream().mapToLong(Run::doubled).sum());
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
        }
    }

    private Run compare(Dovecot server, LakeProcess lake, ReferenceTable database, Path mbox)
            throws IOException, InterruptedException {
        double fetch = fetchAll(server, mbox.resolveSibling("fetched"));
        Instant start = Instant.now();
        LakeProcess.StartedImport started = lake.importFile(mbox);
        double load = Duration.between(start, lake.awaitEnd(started).getInstant("finished"))
                        .toMillis()
                / 1e3;
        database.run("drop table if exists expected; create table expected as select distinct t, id from item");
        lake.undo(started.id());
        settle(lake, database);

        start = Instant.now();
        String path = connect(lake, server, USER);
        double sync = Duration.between(start, awaitSync(lake)).toMillis() / 1e3;
        long sent = countSent(server, lake);
        lake.post(path + "/sync", JsonObject.of());
        awaitSync(lake);
        long found = database.number("select count(*) from (select t, id from item intersect table expected) found");
        var run = new Run(
                fetch,
                load,
                sync,
                countSent(server, lake) - sent,
                emails - found,
                database.number("select count(*) from item") - found);
        lake.ask("DELETE", path + "?data=remove", "").join();
        while (database.number("select count(*) from connection") > 0) {
            lake.pause(100);
        }
        settle(lake, database);
        return run;
    }

    /** Connects a mailbox, and returns the connection's path in the API. */
    static String connect(LakeProcess lake, Dovecot server, String user) throws IOException, InterruptedException {
        var mailbox = JsonObject.of("kind", "imap", "address", server.url(), "user", user, "password", Dovecot.PASSWORD)
                .put("certificate", Files.readString(server.keys().certificate()));
        return "/api/connections/" + lake.post("/api/connections", mailbox).getString("id");
    }

    /** Waits until the lake uses less than a tenth of a core. */
    private static void settle(LakeProcess lake, ReferenceTable database) throws InterruptedException {
        ProcessHandle process = ProcessHandle.of(lake.pid()).orElseThrow();
        Duration before;
        do {
            before = process.info().totalCpuDuration().orElseThrow();
            lake.pause(2_000);
        } while (process.info().totalCpuDuration().orElseThrow().minus(before).toMillis() > 200);
        database.run("vacuum");
        database.run("checkpoint");
    }

    static Instant awaitSync(LakeProcess lake) throws IOException, InterruptedException {
        JsonObject status;
        do {
            lake.pause(250);
            status = lake.json("/api/connections", lake.key())
                    .getJsonArray("connections")
                    .getJsonObject(0);
        } while (status.getString("state").equals("syncing"));
        if (!status.getString("state").equals("synced")) {
            throw new IOException("The sync failed: " + status.getValue("problem"));
        }
        return status.getInstant("synced");
    }

    /** Counts the emails that Dovecot has sent, which it logs at the end of each session. */
    private static long countSent(Dovecot server, LakeProcess lake) throws InterruptedException {
        while (server.readLog("body_count=").size() < server.readLog("Login: ").size()) {
            lake.pause(50);
        }
        return BODIES.matcher(String.join(" ", server.readLog()))
                .results()
                .mapToLong(count -> Long.parseLong(count.group(1)))
                .sum();
    }

    /** Copies the response to one FETCH into a file without parsing it, and returns the seconds. */
    private static double fetchAll(Dovecot server, Path file) throws IOException {
        long start = System.nanoTime();
        try (Socket socket = server.keys().trust().getSocketFactory().createSocket("127.0.0.1", server.tlsPort())) {
            String login = Base64.getEncoder()
                    .encodeToString(("\0" + USER + "\0" + Dovecot.PASSWORD).getBytes(StandardCharsets.UTF_8));
            // CHECK waits for the FETCH, which LOGOUT would cut short.
            socket.getOutputStream()
                    .write(("a AUTHENTICATE PLAIN " + login
                                    + "\r\nb EXAMINE INBOX\r\nc FETCH 1:* BODY.PEEK[]\r\nd CHECK\r\ne LOGOUT\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            say("bare fetch: " + Files.copy(socket.getInputStream(), file, StandardCopyOption.REPLACE_EXISTING)
                    + " bytes");
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
