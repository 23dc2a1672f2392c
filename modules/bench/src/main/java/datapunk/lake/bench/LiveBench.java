package datapunk.lake.bench;

import datapunk.lake.bench.live.BareInserts;
import datapunk.lake.bench.live.Books;
import datapunk.lake.bench.live.FoldTimes;
import datapunk.lake.bench.live.GeofenceRounds;
import datapunk.lake.bench.live.Load;
import datapunk.lake.bench.live.Phone;
import datapunk.lake.bench.live.RouteGeofences;
import datapunk.lake.bench.live.SendingAccount;
import datapunk.lake.bench.live.Wire;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.sample.RecordsFile;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lake bench live}: how fast a lake acknowledges what phones send, and what a day of many phones costs. */
@Command(
        name = "live",
        mixinStandardHelpOptions = true,
        description = "Send points over HTTP and MQTT, and compare with a plain INSERT and commit per point.")
final class LiveBench extends ServerBench {
    /** Early enough that no phone reaches the present. */
    static final Instant START = Instant.parse("2024-01-01T00:00:00Z");

    private static final int HOUSEHOLD = 50;
    /** Points of an export, enough for more than 60 days. */
    private static final int IMPORTED = 100_000;

    private static final int WARM_UP = 600;
    private static final String BYTES = "select sum(pg_total_relation_size(relid)) from pg_stat_user_tables";

    @Option(
            names = "--connections",
            defaultValue = "32",
            description = "Number of phones sending concurrently (${DEFAULT-VALUE}).")
    private int connections = 32;

    @Option(
            names = "--seconds",
            defaultValue = "15",
            description = "Duration of each measurement and of its warm-up (${DEFAULT-VALUE}).")
    private int seconds = 15;

    @Option(names = "--quick", description = "Skip the day of 50 phones and the CPU time per point (30 minutes).")
    private boolean quick;

    @Option(names = "--cpu-only", description = "Measure only the CPU time per point of one phone.")
    private boolean cpuOnly;

    @Option(
            names = "--cpu-points",
            defaultValue = "30",
            description = "Points per measurement of CPU time, at most 180 (${DEFAULT-VALUE}).")
    private int cpuPoints = 30;

    @Option(
            names = "--geofences",
            paramLabel = "N",
            description = "Measure only the throughput that N geofences cost, from 1 to 5000.")
    private @Nullable Integer geofences;

    @Option(
            names = "--rounds",
            defaultValue = "12",
            description = "With --geofences: an even number of rounds with and without them (${DEFAULT-VALUE}).")
    private int rounds = 12;

    private final List<Phone> all = new ArrayList<>();

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        if (cpuPoints < 1 || cpuPoints > Phone.MOVING) {
            throw new IOException("--cpu-points must be 1 to " + Phone.MOVING);
        }
        if (geofences != null) {
            measureGeofences(folder, postgres, geofences);
            return;
        }
        if (!cpuOnly) {
            throughput(folder, postgres);
        }
        if (cpuOnly || !quick) {
            Path own = Files.createDirectory(folder.resolve("cpu"));
            try (var server = PrivatePostgres.start(own.resolve("postgres"), ServerSettings.forLake());
                    LakeProcess lake = start(own, server)) {
                new PointCost(this, lake, server.pid(), cpuPoints).measure(own);
            }
        }
    }

    private void measureGeofences(Path folder, PrivatePostgres postgres, int count)
            throws IOException, InterruptedException {
        check("--geofences", count, 1, 5000);
        check("--rounds", rounds, 2, 100);
        check("--connections", connections, 1, 100);
        if (rounds % 2 != 0 || cpuOnly) {
            throw new IOException("--geofences needs an even number of --rounds, and excludes --cpu-only");
        }
        try (LakeProcess lake = start(folder, postgres)) {
            var without = SendingAccount.create(lake, "Without", connections, START);
            var with = SendingAccount.create(lake, "With", connections, START);
            var areas = new RouteGeofences(with.phones(), count);
            lake.post("/api/geofences", with.token(), areas.toGeoJson());
            var comparison = new GeofenceRounds(without, with, LiveBench::say);
            putCost("geofence", comparison.measure(rounds, Phone.LEG, 1));
            putCost("geofence_batch", comparison.measure(Math.min(rounds, 6), 5 * Phone.LEG, 100));
            long detected = countCrossings(lake);
            RouteGeofences.Expectation expected = areas.expect(with.phones());
            result.put("geofences", count)
                    .put(
                            "points",
                            with.phones().stream()
                                    .mapToLong(Phone::acknowledged)
                                    .sum())
                    .put("crossings", detected)
                    .put("crossings_expected_min", expected.fewest())
                    .put("crossings_expected_max", expected.most());
            String outcome = detected + " crossings, expected " + expected.fewest() + " to " + expected.most();
            if (detected < expected.fewest() || detected > expected.most()) {
                throw new IOException(outcome);
            }
            say(outcome);
        }
    }

    /** The lake updates the counter about once a second, so it is read until it stops growing. */
    private static long countCrossings(LakeProcess lake) throws IOException, InterruptedException {
        long before;
        long count = -1;
        do {
            before = count;
            lake.pause(3000);
            count = (long) metric(lake.metrics(), "lake_geofence_crossings_total");
        } while (count != before);
        return count;
    }

    private void putCost(String name, GeofenceRounds.Cost cost) {
        put(name + "_without_per_s", cost.perSecondWithout());
        put(name + "_with_per_s", cost.perSecondWith());
        put(name + "_overhead", cost.overhead());
        put(name + "_overhead_error", cost.standardError());
    }

    private void throughput(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        int mqtt = LakeProcess.freePort();
        settings.put("LAKE_MQTT_PORT", String.valueOf(mqtt));
        var reference = ReferenceTable.ofPoints(postgres);
        try (LakeProcess lake = start(folder, postgres);
                Connection database = reference.connect()) {
            if (!quick) {
                List<Phone> household = day(lake, reference);
                importedDays(lake, household, folder.resolve("Records.json"));
            }
            List<Phone> phones = add(lake, "owntracks", connections);
            reference.prepare();
            put("insert_per_s", BareInserts.perSecond(phones, reference::connect, Duration.ofSeconds(seconds)));
            reference.run("drop table points");
            try (var load = new Load(phones, Wire.http(lake.port()), Load.Plan.flatOut(1))) {
                rate(lake, load, "acked_per_s", "p99_ms");
                put("ratio_to_insert", result.getDouble("acked_per_s") / result.getDouble("insert_per_s"));
                foldDelay(load, database);
            }
            try (var load = new Load(phones, Wire.mqtt(mqtt), Load.Plan.flatOut(1))) {
                rate(lake, load, "mqtt_per_s", "mqtt_p99_ms");
            }
            try (var load =
                    new Load(add(lake, "overland", connections), Wire.http(lake.port()), Load.Plan.flatOut(100))) {
                rate(lake, load, "batch_points_per_s", "batch_p99_ms");
            }
            put("seen_after_s", lake.seconds("/api/sources"));
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
            report(Books.of(all, lake, database), result);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    /** Adds the books to a result; fails if they are not balanced. */
    static void report(Books books, JsonObject result) throws IOException {
        say(books.toString());
        result.put("acknowledged", books.acknowledged())
                .put("lost", books.lost())
                .put("duplicate", books.duplicate())
                .put("rejected", books.rejected());
        if (!books.isBalanced()) {
            throw new IOException("the record counts do not add up: " + books);
        }
    }

    private List<Phone> add(LakeProcess lake, String app, int count) throws IOException, InterruptedException {
        List<Phone> phones = Phone.add(lake, app, count, START);
        all.addAll(phones);
        return phones;
    }

    private void rate(LakeProcess lake, Load load, String perSecond, String p99) throws InterruptedException {
        lake.pause(seconds * 1000);
        long before = load.points();
        long begun = System.nanoTime();
        lake.pause(seconds * 1000);
        long ended = System.nanoTime();
        put(perSecond, (load.points() - before) * 1e9 / (ended - begun));
        if (!load.failures().isEmpty()) {
            say("not acknowledged at first: " + load.failures());
        }
        put(p99, Load.Acknowledgement.p99(load.between(begun, ended)));
    }

    private void foldDelay(Load load, Connection database) throws SQLException {
        long begun = System.nanoTime();
        var folds = new FoldTimes(database, Duration.ofSeconds(seconds));
        List<Load.Acknowledgement> came = load.between(begun, System.nanoTime());
        double during =
                Load.Acknowledgement.p99(came.stream().filter(folds::overlaps).toList());
        double between = Load.Acknowledgement.p99(
                came.stream().filter(a -> !folds.overlaps(a)).toList());
        put("p99_during_fold_ms", during);
        put("fold_delay_ms", Math.max(0, during - between));
    }

    /** Nearly a day as fast as it is taken, point by point; then questions, while the phones go on at their own pace. @return the phones */
    private List<Phone> day(LakeProcess lake, ReferenceTable database) throws IOException, InterruptedException {
        long empty = database.number(BYTES);
        List<Phone> phones = add(lake, "owntracks", HOUSEHOLD);
        say("a day of " + HOUSEHOLD + " phones …");
        for (int hour = 1; hour <= 24; hour++) {
            try (var load = new Load(
                    phones,
                    Wire.http(lake.port()),
                    new Load.Plan(1, Duration.ZERO, hour * Phone.DAY / 24 - 30, false))) {
                load.await();
            }
            lake.seconds("/api/sources");
            database.run("vacuum"); // in a real hour autovacuum has sixty turns
        }
        try (var _ = atOwnPace(lake, phones)) {
            LocalDate day = ReadLatency.firstDay(lake);
            String city = ReadLatency.busiestTile(lake, 12);
            String to = "&to=" + day.plusYears(1);
            ask(lake, "day_world_tile_ms", i -> "/api/tiles/0/0/0.mvt?from=" + ReadLatency.monthsBefore(day, i) + to);
            ask(
                    lake,
                    "day_city_tile_ms",
                    i -> "/api/tiles/" + city + ".mvt?from=" + ReadLatency.monthsBefore(day, i) + to);
            ask(lake, "day_diary_ms", i -> "/api/diary?limit=" + (100 + i) + "&from=" + day + "&to=" + day.plusDays(1));
            String one = lake.json("/api/devices", lake.key())
                    .getJsonArray("devices")
                    .getJsonObject(0)
                    .getString("id");
            ask(
                    lake,
                    "day_of_one_phone_ms",
                    i -> "/api/points?device=" + one + "&limit=" + (10_000 + i) + "&from=" + day + to);
            ask(
                    lake,
                    "day_points_ms",
                    i -> "/api/points?limit=1000&from=" + START.plusSeconds(60L * i) + "&to=" + day.plusDays(1));
        }
        put(
                "day_bytes_per_point",
                (double) (database.number(BYTES) - empty)
                        / phones.stream().mapToInt(Phone::acknowledged).sum());
        return phones;
    }

    /** The questions for points that {@code bench ingest} asks, while the phones go on. */
    private void importedDays(LakeProcess lake, List<Phone> phones, Path file)
            throws IOException, InterruptedException {
        ImportBench.write(file, out -> RecordsFile.write(IMPORTED, out));
        try (var _ = atOwnPace(lake, phones)) {
            lake.awaitEnd(lake.importFile(file));
            LocalDate first = ReadLatency.firstDay(lake);
            ReadLatency.p95(
                    lake,
                    result,
                    ServerBench::say,
                    "imported_day_ms",
                    i -> ReadLatency.points(first.plusDays(i % 60), 1, i));
            ask(lake, "imported_thirty_days_ms", i -> ReadLatency.points(first.plusDays(i % 30), 30, i));
        }
    }

    private static Load atOwnPace(LakeProcess lake, List<Phone> phones) {
        return new Load(
                phones,
                Wire.http(lake.port()),
                new Load.Plan(1, Duration.ofSeconds(Phone.INTERVAL), Integer.MAX_VALUE, false));
    }

    private void ask(LakeProcess lake, String name, ReadLatency.NumberedPath path)
            throws IOException, InterruptedException {
        ReadLatency.p95(lake, result, ServerBench::say, name, path, WARM_UP);
    }
}
