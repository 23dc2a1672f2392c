package datapunk.lake.bench;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.process.LakeProcess.StartedImport;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures how much longer somebody who moves the map waits while the lake imports. One client asks for the tiles of ways
 * around the busiest place, one after the other, none of them cached: in turns while the lake is idle and while it imports
 * a file for another account. So other programs on the machine disturb both alike.
 */
final class TilesWhileImporting {
    private static final int TURNS = 4;
    private static final int IDLE_ROUNDS = 4;
    private static final int WARM_UP_ROUNDS = 8;
    private static final int ZOOM = 13;
    /** Tiles on each side of the busiest one. */
    private static final int AROUND = 2;

    private static final int FIRST_ACCOUNT = 3;

    private final LakeProcess lake;
    private final ReferenceTable database;
    private final ReadLatency.NumberedPath path;
    private final List<Double> idle = new ArrayList<>();
    private final List<Double> importing = new ArrayList<>();
    private int asked;

    /** @param path a question for one of the tiles that was never asked before */
    private TilesWhileImporting(LakeProcess lake, ReferenceTable database, ReadLatency.NumberedPath path) {
        this.lake = lake;
        this.database = database;
        this.path = path;
    }

    /** Measures a lake whose owner has the points of this file, and adds the ratio to the result. */
    static void measure(LakeProcess lake, ReferenceTable database, Path zip, JsonObject result)
            throws IOException, InterruptedException {
        String[] busiest = ReadLatency.busiestTile(lake, ZOOM).split("/");
        int left = Integer.parseInt(busiest[1]) - AROUND;
        int top = Integer.parseInt(busiest[2]) - AROUND;
        int width = 2 * AROUND + 1;
        var first = ReadLatency.firstDay(lake);
        new TilesWhileImporting(
                        lake,
                        database,
                        i -> "/api/ways/" + ZOOM + "/" + (left + i % width) + "/" + (top + i / width % width)
                                + ".mvt?from=" + ReadLatency.monthsBefore(first, i / width / width))
                .run(zip, result);
    }

    private void run(Path zip, JsonObject result) throws IOException, InterruptedException {
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            askRound(new ArrayList<>());
        }
        double seconds = 0;
        for (int turn = 0; turn < TURNS; turn++) {
            for (int i = 0; i < IDLE_ROUNDS; i++) {
                askRound(idle);
            }
            String token = "bench-token-of-an-account-that-imports-while-tiles-are-asked-" + turn;
            database.run("insert into account (shard_key, name, token_hash) values (" + (FIRST_ACCOUNT + turn)
                    + ", 'import" + turn + "', encode(sha256('" + token + "'), 'hex'))");
            String upload = lake.upload(zip, token);
            long begun = System.nanoTime();
            StartedImport started = lake.importUpload(upload, token);
            while (LakeProcess.isRunning(lake.ledger(started))) {
                askRound(importing);
            }
            seconds += (System.nanoTime() - begun) / 1e9;
        }
        double ratio = p95(importing) / p95(idle);
        result.put("tile_idle_ms", ImportBench.rounded(p95(idle)));
        result.put("tile_while_importing_ms", ImportBench.rounded(p95(importing)));
        result.put("tile_ratio_while_importing", ImportBench.rounded(ratio));
        result.put("watched_import_s", ImportBench.rounded(seconds / TURNS));
        ImportBench.say(String.format(
                Locale.ROOT,
                "route tiles: idle p50 %.1f p95 %.1f ms (%d), while importing p50 %.1f p95 %.1f ms (%d),"
                        + " ratio %.2f; an import took %.1f s",
                percentile(idle, 50),
                p95(idle),
                idle.size(),
                percentile(importing, 50),
                p95(importing),
                importing.size(),
                ratio,
                seconds / TURNS));
    }

    /** Asks for each tile once. */
    private void askRound(List<Double> times) throws IOException, InterruptedException {
        for (int i = 0; i < (2 * AROUND + 1) * (2 * AROUND + 1); i++) {
            times.add(lake.seconds(path.of(asked++)) * 1000);
        }
    }

    private static double p95(List<Double> times) {
        return percentile(times, 95);
    }

    private static double percentile(List<Double> times, int percent) {
        double[] sorted = times.stream().mapToDouble(time -> time).sorted().toArray();
        return sorted[sorted.length * percent / 100];
    }
}
