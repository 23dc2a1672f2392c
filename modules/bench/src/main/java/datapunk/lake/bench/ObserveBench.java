package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.process.TileLoad;
import datapunk.lake.sample.RecordsFile;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what the default monitoring costs an import and the map, and what an idle lake costs. */
@Command(
        name = "observe",
        description = "Compare imports and tile throughput with monitoring on and off, and measure an idle lake.",
        mixinStandardHelpOptions = true)
final class ObserveBench extends ImportBench {
    private static final Duration TILE_WARM_UP = Duration.ofSeconds(15);
    private static final Duration TILE_TURN = Duration.ofSeconds(1);
    private static final int TILE_TURNS = 15;
    private static final int SETTLE_MILLIS = 180_000;
    private static final int IDLE_MILLIS = 60_000;

    @Option(names = "--points", defaultValue = "1000000", description = "Points of each import (${DEFAULT-VALUE}).")
    private long points;

    @Option(names = "--runs", defaultValue = "5", description = "Pairs of new processes (${DEFAULT-VALUE}).")
    private int runs;

    /** What one process has measured. */
    private record Side(double importCpu, double tilesPerSecond) {}

    private record Pair(Side on, Side off) {}

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        Path file = folder.resolve("Records.json");
        write(file, out -> RecordsFile.write(points, out));
        List<Pair> pairs = new ArrayList<>();
        settings.put("LAKE_SEARCH_MEANING", "false");
        for (int run = 0; run < Math.max(1, runs); run++) {
            try (var on = start(folder, postgres, true);
                    var off = start(folder, postgres, false)) {
                boolean onFirst = run % 2 == 0;
                List<Side> sides = measure(onFirst ? List.of(on, off) : List.of(off, on), postgres, file);
                pairs.add(
                        onFirst
                                ? new Pair(sides.getFirst(), sides.getLast())
                                : new Pair(sides.getLast(), sides.getFirst()));
                say(pairs.getLast().toString());
            }
        }
        double imports =
                median(pairs, pair -> pair.on().importCpu() / pair.off().importCpu() - 1);
        double tiles = median(
                pairs, pair -> 1 - pair.on().tilesPerSecond() / pair.off().tilesPerSecond());
        put("import_cpu_off_s", median(pairs, pair -> pair.off().importCpu()));
        put("tiles_per_s_off", median(pairs, pair -> pair.off().tilesPerSecond()));
        put("import_overhead", imports);
        put("tile_overhead", tiles);
        put("overhead", Math.max(imports, tiles));
        settings.remove("LAKE_SEARCH_MEANING");
        idle(folder, postgres, file);
    }

    private LakeProcess start(Path folder, PrivatePostgres postgres, boolean monitored)
            throws IOException, InterruptedException {
        String name = monitored ? "monitored" : "plain";
        settings.put("LAKE_TRACES", Boolean.toString(monitored));
        settings.put("LAKE_METRICS_DETAILED", Boolean.toString(monitored));
        return startEmpty(
                folder, postgres, name, "pg_stat_statements.track = " + (monitored ? "top" : "none"), List.of());
    }

    /** Imports into each lake in turn, then requests cached tiles from them in short alternating turns. */
    private List<Side> measure(List<LakeProcess> lakes, PrivatePostgres postgres, Path file)
            throws IOException, InterruptedException {
        double[] cpu = new double[lakes.size()];
        for (int i = 0; i < lakes.size(); i++) {
            LakeProcess lake = lakes.get(i);
            cpu[i] = timed("import", lake, postgres, points, () -> lake.importFile(file))
                    .cpu();
            ReferenceTable.ofPoints(postgres).run("checkpoint");
        }
        List<String> tiles = new ArrayList<>();
        for (int zoom = 8; zoom <= 14; zoom += 2) {
            tiles.add("/api/tiles/" + ReadLatency.busiestTile(lakes.getFirst(), zoom) + ".mvt");
        }
        lakes.forEach(lake -> TileLoad.run(lake, TILE_WARM_UP, tiles));
        long[] responses = new long[lakes.size()];
        for (int turn = 0; turn < TILE_TURNS * lakes.size(); turn++) {
            responses[turn % lakes.size()] += TileLoad.run(lakes.get(turn % lakes.size()), TILE_TURN, tiles);
        }
        double seconds = (double) TILE_TURNS * TILE_TURN.toSeconds();
        return List.of(new Side(cpu[0], responses[0] / seconds), new Side(cpu[1], responses[1] / seconds));
    }

    /** With default settings, a while after an import and a visit. */
    private void idle(Path folder, PrivatePostgres postgres, Path file) throws IOException, InterruptedException {
        ReferenceTable.ofPoints(postgres).run("drop database plain with (force)");
        try (var lake = start(folder, postgres, true)) {
            lake.awaitEnd(lake.importFile(file));
            lake.seconds("/api/tiles/0/0/0.mvt");
            lake.awaitRouteTiles();
            lake.pause(SETTLE_MILLIS);
            List<Cpu.Cost> minutes = new ArrayList<>();
            for (int minute = 0; minute < 3; minute++) {
                minutes.add(Cpu.of(postgres.pid(), lake.pid(), () -> lake.pause(IDLE_MILLIS)));
                say("idle: " + minutes.getLast());
            }
            put("idle_core_percent", median(minutes, cost -> 100 * cost.cpu() / cost.wall()));
        }
    }
}
