package datapunk.lake.bench.cluster;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs drills one after the other on one cluster. */
final class DrillRun {
    private static final int WARM_UP = 1_500;
    private static final int SAMPLES = 400;
    private static final int SHOWN_FAILURES = 3;
    /** The longest time for which a cache may miss another process's commit. */
    private static final Duration CACHE_LAG = Duration.ofSeconds(6);

    private final Testbed testbed;
    private final Lakes lakes;
    private final List<Device> devices;
    private final List<Attempt> earlier = new ArrayList<>();
    private final List<Upload> uploads = new ArrayList<>();

    DrillRun(Testbed testbed) throws IOException, InterruptedException {
        this.testbed = testbed;
        this.lakes = testbed.lakes;
        this.devices = Device.register(testbed);
    }

    /** The figures of a drill. */
    JsonObject run(Drill drill) throws IOException, InterruptedException {
        return switch (drill) {
            case LATENCY -> latency();
            case PITR -> recovery();
            case CONTROL -> {
                testbed.setSynchronous(false);
                yield fault(drill);
            }
            default -> fault(drill);
        };
    }

    private JsonObject fault(Drill drill) throws IOException, InterruptedException {
        var faults = new Faults(testbed);
        List<String> survivors = faults.survivors(drill);
        var result = new JsonObject();
        var traffic = new Traffic(lakes, devices);
        List<Upload> imports;
        Instant begun;
        Faults.NoQuorum noQuorum;
        try (traffic) {
            traffic.awaitWrites(Network.HOSTS);
            imports = drill == Drill.CONTROL ? List.of() : List.of(startImport(faults.importer(), result));
            begun = Instant.now();
            noQuorum = faults.inject(drill);
            if (drill.losesHost() || drill == Drill.CONTROL) {
                traffic.awaitWrites(survivors);
            }
            if (drill == Drill.LAKE) {
                imports.getFirst().awaitEnd(lakes, survivors.getFirst());
            }
            Instant healed = Instant.now();
            faults.heal();
            testbed.recover();
            result.put("rejoin_s", Poll.seconds(healed, Instant.now()));
            traffic.awaitWrites(Network.HOSTS);
            for (Upload upload : imports) {
                result.put("import_complete", upload.awaitEnd(lakes, survivors.getFirst()));
            }
        }
        History history = traffic.history();
        History served = history.only(attempt -> survivors.contains(attempt.host()));
        earlier.addAll(history.attempts());
        return result.mergeIn(check(history, imports))
                .put("acked_without_quorum", history.acknowledgedBetween(noQuorum.from(), noQuorum.to()))
                .put("writable_s", served.secondsUntilWritable(begun))
                .mergeIn(responses(drill, drill == Drill.PARTITION ? history : served))
                .put("outdated_lakes", outdatedLakes());
    }

    private Upload startImport(String host, JsonObject result) throws IOException, InterruptedException {
        Upload upload = Upload.start(testbed, host, uploads.size());
        uploads.add(upload);
        result.put("during_import", upload.awaitProgress(lakes, host));
        return upload;
    }

    private static JsonObject responses(Drill drill, History served) {
        History wrong = served.only(attempt -> attempt.outcome() == Attempt.Outcome.FAILED
                || (drill.keepsPrimary()
                        && attempt.kind() == Attempt.Kind.READ
                        && attempt.outcome() != Attempt.Outcome.OK));
        wrong.attempts().stream()
                .limit(SHOWN_FAILURES)
                .forEach(attempt -> System.err.println("  wrong response: " + attempt));
        History refused = served.only(attempt -> attempt.outcome() == Attempt.Outcome.REFUSED);
        return JsonObject.of(
                "refused", refused.attempts().size(),
                "wrong_responses", wrong.attempts().size(),
                "slowest_refusal_s", Report.rounded(refused.slowestSeconds()),
                "slowest_read_s",
                        Report.rounded(served.only(attempt -> attempt.kind() == Attempt.Kind.READ)
                                .slowestSeconds()));
    }

    private JsonObject check(History history, List<Upload> imports) throws IOException, InterruptedException {
        Map<Long, Long> stored = testbed.livePoints();
        long lost = history.lost(stored);
        long duplicated = history.duplicated(stored);
        for (Upload upload : imports) {
            Upload.Damage damage = upload.check(testbed);
            lost += damage.lost();
            duplicated += damage.duplicated();
        }
        return JsonObject.of(
                "acknowledged",
                history.acknowledged().size(),
                "imported",
                imports.size() * Upload.POINTS,
                "lost",
                lost,
                "duplicated",
                duplicated);
    }

    /** Checks the records of all drills so far again, because a later fault could lose those of an earlier one. */
    JsonObject checkAll() throws IOException, InterruptedException {
        return check(new History(earlier), uploads);
    }

    /** The lake processes whose cached summary differs from the database for longer than the cache may lag. */
    private int outdatedLakes() throws IOException, InterruptedException {
        Map<Long, Long> stored = testbed.query(testbed.primary(), "select coalesce(sum(n), 0), 0 from block");
        Instant deadline = Instant.now().plus(CACHE_LAG);
        int outdated = 0;
        for (String host : Network.HOSTS) {
            while (!stored.containsKey(lakes.get(host, "/api/summary").getLong("fixes"))) {
                if (Instant.now().isAfter(deadline)) {
                    outdated++;
                    break;
                }
                Poll.pause(Duration.ofMillis(250));
            }
        }
        return outdated;
    }

    /** Alternates between the two modes, so that neither benefits from a warmer server. */
    private JsonObject latency() throws IOException, InterruptedException {
        String primary = testbed.primary();
        Device device = devices.stream()
                .filter(one -> one.host().equals(primary))
                .findFirst()
                .orElseThrow();
        send(device, WARM_UP);
        List<Attempt> local = new ArrayList<>();
        List<Attempt> quorum = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            testbed.setSynchronous(false);
            local.addAll(send(device, SAMPLES));
            testbed.setSynchronous(true);
            quorum.addAll(send(device, SAMPLES));
        }
        return JsonObject.of(
                "local_ms", Report.rounded(medianMillis(local)),
                "quorum_ms", Report.rounded(medianMillis(quorum)),
                "quorum_over_local", Report.rounded(medianMillis(quorum) / medianMillis(local)));
    }

    private List<Attempt> send(Device device, int count) throws InterruptedException {
        List<Attempt> attempts = new ArrayList<>();
        while (attempts.size() < count) {
            attempts.add(device.send());
        }
        earlier.addAll(attempts);
        return attempts;
    }

    private static double medianMillis(List<Attempt> attempts) {
        double[] sorted = attempts.stream()
                .filter(Attempt::isAcknowledgedWrite)
                .mapToDouble(Attempt::seconds)
                .sorted()
                .toArray();
        return sorted[sorted.length / 2] * 1000;
    }

    /** Recovers to a moment in the middle of the traffic, with the command that an operator uses. */
    private JsonObject recovery() throws IOException, InterruptedException {
        var recovery = new Recovery(testbed);
        recovery.awaitArchive();
        var traffic = new Traffic(lakes, devices);
        Instant target;
        try (traffic) {
            traffic.awaitWrites(Network.HOSTS);
            Poll.pause(Duration.ofSeconds(2));
            target = Instant.now().truncatedTo(ChronoUnit.MILLIS);
            Poll.pause(Duration.ofSeconds(2));
            traffic.awaitWrites(Network.HOSTS);
        }
        testbed.livePoints();
        outdatedLakes(); // fills the caches with answers that the recovery discards
        Instant begun = Instant.now();
        recovery.restore(target);
        double seconds = Poll.seconds(begun, Instant.now());
        History history = traffic.history();
        Map<Long, Long> stored = testbed.livePoints();
        JsonObject older = checkAll();
        boolean exact = history.isExactAt(target, stored) && older.getLong("lost") + older.getLong("duplicated") == 0;
        return JsonObject.of(
                "pitr_exact",
                exact,
                "discarded",
                history.lost(stored),
                "recovery_s",
                seconds,
                "outdated_lakes",
                outdatedLakes());
    }
}
