package datapunk.lake.bench;

import datapunk.lake.bench.live.Load;
import datapunk.lake.bench.live.Phone;
import datapunk.lake.bench.live.Wire;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.sample.life.LifeGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;

/**
 * CPU seconds of the lake and its PostgreSQL for each point of one live phone, above what they use when idle. The lake
 * holds one year of the sample, and then all eleven.
 *
 * @param postgres process id of the server
 * @param points how many are measured, for a resting and for a moving phone
 * @param pause between two points; long enough for the lake to finish each before the next
 */
record PointCost(ServerBench bench, LakeProcess lake, long postgres, int points, Duration pause) {
    private static final int WARM_UP = 10;

    void measure(Path folder) throws IOException, InterruptedException {
        Year last = Year.of(LifeGenerator.LAST_YEAR);
        load(folder.resolve("one.zip"), last, last);
        List<Phone> phone = Phone.add(
                lake, "owntracks", 1, last.plusYears(1).atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC));
        measure("1_year", phone, Phone.DAY + Phone.DAY / 2);
        load(folder.resolve("ten.zip"), Year.of(LifeGenerator.FIRST_YEAR), last.minusYears(1));
        measure("11_years", phone, 2 * Phone.DAY + Phone.DAY / 2);
    }

    private void load(Path zip, Year first, Year last) throws IOException, InterruptedException {
        ServerBench.say("importing the sample from " + first + " to " + last + " …");
        SampleTakeout.write(zip, first, last);
        lake.awaitEnd(lake.importFile(zip));
    }

    /** @param departure number of the point at which the phone starts to move, after hours at one place */
    private void measure(String size, List<Phone> phone, int departure) throws IOException, InterruptedException {
        send(phone, departure - points - WARM_UP, Duration.ZERO);
        send(phone, departure - points, pause);
        Cpu.Cost idle = Cpu.of(postgres, lake.pid(), () -> lake.pause((int) (pause.toMillis() * points / 2)));
        double idlePerSecond = idle.cpu() / idle.wall();
        bench.put("idle_cpu_per_10_s_" + size, 10 * idlePerSecond);
        for (int end : new int[] {departure, departure + points}) {
            Cpu.Cost cost = Cpu.of(postgres, lake.pid(), () -> send(phone, end, pause));
            ServerBench.say(points + " points: " + cost);
            bench.put(
                    (end == departure ? "point_cpu_s_resting_" : "point_cpu_s_moving_") + size,
                    (cost.cpu() - idlePerSecond * cost.wall()) / points);
        }
    }

    /** Sends all points before one, and waits until the lake has derived everything from them. */
    private void send(List<Phone> phone, int end, Duration between) throws IOException, InterruptedException {
        try (var load = new Load(phone, Wire.http(lake.port()), new Load.Plan(1, between, end, false))) {
            load.await();
        }
        do {
            lake.pause((int) pause.toMillis());
        } while (!lake.isUpToDate());
    }
}
