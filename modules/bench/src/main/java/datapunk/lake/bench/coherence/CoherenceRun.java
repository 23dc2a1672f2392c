package datapunk.lake.bench.coherence;

import datapunk.lake.bench.coherence.Disturbance.Hints;
import datapunk.lake.testkit.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Starts three lakes on one PostgreSQL and one Redis, writes through any of them and reads through all of them.
 * Meanwhile it disturbs the lakes and Redis in random order. At the end it reports how old the oldest answers were.
 */
public final class CoherenceRun {
    private static final long MIN_PAUSE_NANOS = 120_000_000;
    private static final long MAX_PAUSE_NANOS = 350_000_000;
    /** Reads in this time after the start do not count. */
    private static final long WARM_UP_MILLIS = 15_000;

    private static final long SETTLED_NANOS = 500_000_000;
    /** The run lasts until there were this many writes, which takes longer on a busy machine. */
    private static final int MIN_WRITES = 30;

    private static final long STEP_MILLIS = 50;

    private final CoherenceSettings settings;
    private final Consumer<String> progress;
    private final Random random;

    private CoherenceRun(CoherenceSettings settings, Consumer<String> progress) {
        this.settings = settings;
        this.progress = progress;
        this.random = new Random(settings.seed());
    }

    /**
     * Runs the measurement, which takes about half a minute per round. Leaves no process and no file behind.
     *
     * @param progress receives progress messages, a line at a time
     */
    public static CoherenceReport measure(CoherenceSettings settings, Consumer<String> progress)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("lake-coherence");
        try (var cluster = Cluster.start(settings, folder);
                Connection database = cluster.database()) {
            return new CoherenceRun(settings, progress).measure(cluster, database, folder);
        } catch (SQLException e) {
            throw new IOException(e);
        } finally {
            FileTree.delete(folder);
        }
    }

    private CoherenceReport measure(Cluster cluster, Connection database, Path folder)
            throws IOException, InterruptedException, SQLException {
        progress.accept("three processes are running, seed " + settings.seed());
        var writer = new LakeWriter(cluster, database, folder, new Random(random.nextLong()));
        writer.writeEachRegister();
        LockSupport.parkNanos(SETTLED_NANOS);
        var stopped = new AtomicBoolean();
        List<LakeReader> readers = IntStream.range(0, Cluster.LAKES)
                .mapToObj(lake -> new LakeReader(cluster, lake, new Random(random.nextLong()), writer::latest, stopped))
                .toList();
        var disturber = new Disturber(cluster, writer, new Random(random.nextLong()), progress);
        List<CompletableFuture<Void>> running = new ArrayList<>();
        readers.forEach(reader -> running.add(CompletableFuture.runAsync(reader, Thread::startVirtualThread)));
        var writing = CompletableFuture.runAsync(() -> keepWriting(writer, stopped), Thread::startVirtualThread);
        try {
            TimeUnit.MILLISECONDS.sleep(WARM_UP_MILLIS);
            for (Disturbance disturbance : disturbances()) {
                if (writing.isCompletedExceptionally()) {
                    break;
                }
                disturber.disturb(disturbance);
            }
            while (!writing.isDone() && writer.writes() < MIN_WRITES) {
                TimeUnit.MILLISECONDS.sleep(STEP_MILLIS);
            }
        } finally {
            stopped.set(true);
        }
        writing.join();
        running.forEach(CompletableFuture::join);
        return report(writer, readers, disturber.segments(), measureColdKey(cluster));
    }

    private List<Disturbance> disturbances() {
        if (!settings.disturbances().isEmpty()) {
            return settings.disturbances();
        }
        List<Disturbance> all = new ArrayList<>();
        for (int round = 0; round < settings.rounds(); round++) {
            List<Disturbance> order = new ArrayList<>(List.of(Disturbance.values()));
            Collections.shuffle(order, random);
            all.addAll(order);
        }
        return all;
    }

    private void keepWriting(LakeWriter writer, AtomicBoolean stopped) {
        var pauses = new Random(settings.seed());
        try {
            while (!stopped.get()) {
                writer.write();
                LockSupport.parkNanos(pauses.nextLong(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS));
            }
        } catch (SQLException e) {
            throw new CompletionException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private CoherenceReport.ColdKeyLoads measureColdKey(Cluster cluster)
            throws IOException, InterruptedException, SQLException {
        progress.accept("  300 requests for one cold key");
        var probe = new ColdKeyProbe(cluster);
        probe.warmUp();
        ColdKeyProbe.Outcome plain = probe.fewest(1, probe::allAtOnce);
        ColdKeyProbe.Outcome hung = probe.fewest(2, probe::holderHangs);
        cluster.stopRedis();
        LockSupport.parkNanos(SETTLED_NANOS);
        ColdKeyProbe.Outcome away = probe.fewest(Cluster.LAKES, probe::allAtOnce);
        return new CoherenceReport.ColdKeyLoads(
                plain.loads(), away.loads(), hung.loads(), plain.failed() + hung.failed() + away.failed());
    }

    private CoherenceReport report(
            LakeWriter writer,
            List<LakeReader> readers,
            List<Segment> segments,
            CoherenceReport.ColdKeyLoads coldKeyLoads) {
        List<LakeRead> reads = readers.stream()
                .flatMap(reader -> reader.reads().stream())
                .sorted(Comparator.comparingLong(LakeRead::begin))
                .toList();
        Staleness staleness = Staleness.of(writer.history(), segments, reads);
        List<CoherenceReport.Row> rows = segments.stream()
                .map(Segment::disturbance)
                .distinct()
                .sorted()
                .map(disturbance -> row(disturbance, staleness.row(disturbance)))
                .toList();
        Map<Hints, Double> lags = Arrays.stream(Hints.values())
                .collect(Collectors.toMap(
                        hints -> hints, hints -> staleness.row(hints).p99Millis()));
        return new CoherenceReport(
                settings.seed(),
                writer.writes(),
                rows,
                lags,
                Staleness.answerP99Millis(reads),
                staleness.wrong().stream().map(LakeRead::toString).toList(),
                readers.stream().flatMap(reader -> reader.failures().stream()).toList(),
                writer.checks(),
                writer.missed(),
                coldKeyLoads);
    }

    private static CoherenceReport.Row row(Disturbance disturbance, Staleness.Row row) {
        return new CoherenceReport.Row(disturbance, row.reads(), row.stale(), row.maxMillis(), row.p99Millis());
    }
}
