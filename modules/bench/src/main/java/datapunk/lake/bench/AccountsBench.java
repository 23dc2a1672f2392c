package datapunk.lake.bench;

import datapunk.lake.bench.accounts.DayLoads;
import datapunk.lake.bench.accounts.FilledLake;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a lake with many accounts beside one with only the first of them, each on its own PostgreSQL. */
@Command(
        name = "accounts",
        description = "Compare day latency, memory and idle CPU of a lake with many accounts and a lake with one.",
        mixinStandardHelpOptions = true)
final class AccountsBench extends ServerBench {
    @Option(names = "--accounts", defaultValue = "100", description = "Accounts in the lake (${DEFAULT-VALUE}).")
    private int accounts;

    @Option(names = "--days", defaultValue = "365", description = "Days of points per account (${DEFAULT-VALUE}).")
    private int days;

    @Option(names = "--emails", defaultValue = "1000", description = "Emails per account (${DEFAULT-VALUE}).")
    private int emails;

    @Option(names = "--runs", defaultValue = "3", description = "Passes over all days (${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--idle-seconds",
            defaultValue = "180",
            description = "Time to settle, and then to measure the idle lakes (${DEFAULT-VALUE}).")
    private int idleSeconds;

    /** One of the two lakes, and the suffix of its fields. */
    private record Side(String suffix, FilledLake filled, PrivatePostgres postgres) {
        long pid() {
            return filled.lake().pid();
        }
    }

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--accounts", accounts, 1, 1_000);
        check("--days", days, 2, 1_000);
        check("--emails", emails, 1, 100_000);
        check("--runs", runs, 1, 100);
        check("--idle-seconds", idleSeconds, 1, 3_600);
        settings.put("LAKE_SEARCH_MEANING", "true");
        try (var second = PrivatePostgres.start(folder.resolve("postgres-alone"), ServerSettings.forLake());
                var alone = startWithWholeHeap(folder.resolve("alone"), second.url());
                var shared = startWithWholeHeap(folder.resolve("shared"), postgres.url())) {
            Side one = fill(new Side("_alone", new FilledLake(alone, days, emails), second), 1, folder);
            Side many = fill(new Side("", new FilledLake(shared, days, emails), postgres), accounts, folder);
            var amongMany = new DayLoads(many.filled());
            var onItsOwn = new DayLoads(one.filled());
            for (int day = 0; day < runs * days; day++) {
                amongMany.browse(day % days);
                onItsOwn.browse(day % days);
            }
            measureIdle(shared, List.of(many, one));
            measureDays(amongMany, onItsOwn);
            put("peak_rss_mb", Cpu.peakMegabytes(many.pid()));
            put("peak_rss_mb_alone", Cpu.peakMegabytes(one.pid()));
        }
    }

    private Side fill(Side side, int count, Path folder) throws IOException, InterruptedException {
        say("Importing the data of " + count + (count == 1 ? " account." : " accounts."));
        long start = System.nanoTime();
        side.filled().fill(count, folder.resolve("files"));
        put("import_s" + side.suffix(), (System.nanoTime() - start) / 1e9);
        result.put("records" + side.suffix(), side.filled().records());
        try (Connection database = ReferenceTable.ofPoints(side.postgres()).connect()) {
            result.put("copied_embeddings" + side.suffix(), side.filled().settle(database));
        } catch (SQLException e) {
            throw new IOException(e);
        }
        side.filled().visit();
        return side;
    }

    /** Both lakes are measured during the same time. */
    private void measureIdle(LakeProcess lake, List<Side> sides) throws InterruptedException {
        say("Measuring the idle lakes.");
        lake.pause(1_000 * idleSeconds);
        List<Cpu.Samples> samples = sides.stream()
                .map(side -> new Cpu.Samples(side.postgres().pid(), side.pid()))
                .toList();
        lake.pause(1_000 * idleSeconds);
        samples.forEach(Cpu.Samples::take);
        for (int i = 0; i < sides.size(); i++) {
            Cpu.Cost cost = samples.get(i).until(Instant.now());
            putShare("idle_cpu" + sides.get(i).suffix(), cost.java() / cost.wall());
            putShare("idle_cpu_postgres" + sides.get(i).suffix(), cost.database() / cost.wall());
        }
    }

    /** A share of one core needs more decimals than other values. */
    private void putShare(String name, double share) {
        result.put(name, Math.round(share * 100_000) / 100_000.0);
        say(String.format(Locale.ROOT, "%-28s %12.5f", name, share));
    }

    /** The lakes alternate day by day, so other load on the machine slows both down alike. */
    private void measureDays(DayLoads many, DayLoads one) throws IOException, InterruptedException {
        List<DayLoads> both = List.of(many, one);
        for (DayLoads lake : both) {
            lake.disableCache();
        }
        for (int run = 0; run < 2 * runs; run++) {
            for (DayLoads lake : both) {
                lake.beginPass();
            }
            // The accounts in turn browse the days that this pass does not measure, so no request is repeated.
            int pairs = days / 2;
            for (int pair = 0; pair < pairs; pair++) {
                for (DayLoads lake : pair % 2 == 0 ? both : both.reversed()) {
                    lake.browse(2 * pair + 1 - run % 2);
                    lake.measure(2 * pair + run % 2);
                }
            }
            for (DayLoads lake : both) {
                lake.endPass(2 * pairs);
            }
        }
        if (many.points() != one.points() || one.points() == 0) {
            throw new IOException("The lakes returned " + many.points() + " and " + one.points() + " points.");
        }
        put("day_p50_ms", many.percentile(50));
        put("day_p50_ms_alone", one.percentile(50));
        put("day_p95_ms", many.percentile(95));
        put("day_p95_ms_alone", one.percentile(95));
        put("day_ratio", many.percentile(95) / one.percentile(95));
        put("load_average", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
}
