package datapunk.lake.bench;

import datapunk.lake.bench.live.Load;
import datapunk.lake.bench.live.Phone;
import datapunk.lake.bench.live.Wire;
import datapunk.lake.bench.process.Cpu;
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
 */
record PointCost(ServerBench bench, LakeProcess lake, long postgres, int points) {
    private static final Duration PACE = Duration.ofSeconds(Phone.INTERVAL);
    /** Points sent before measuring. They take two minutes, in which autovacuum finishes its work on the import. */
    private static final int WARM_UP = 12;

    private static final int IDLE_MILLIS = 60_000;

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
        send(phone, departure - points, PACE);
        double idleBefore = idlePerSecond();
        Cpu.Cost resting = Cpu.of(postgres, lake.pid(), () -> send(phone, departure, PACE));
        Cpu.Cost moving = Cpu.of(postgres, lake.pid(), () -> send(phone, departure + points, PACE));
        // Background work can only raise the baseline, which would make points look cheaper.
        double idle = Math.min(idleBefore, idlePerSecond());
        ServerBench.say(points + " points stationary: " + resting + "; moving: " + moving);
        bench.put("idle_cpu_per_10_s_" + size, Phone.INTERVAL * idle);
        bench.put("point_cpu_s_resting_" + size, (resting.cpu() - idle * resting.wall()) / points);
        bench.put("point_cpu_s_moving_" + size, (moving.cpu() - idle * moving.wall()) / points);
    }

    private double idlePerSecond() throws IOException, InterruptedException {
        Cpu.Cost idle = Cpu.of(postgres, lake.pid(), () -> lake.pause(IDLE_MILLIS));
        return idle.cpu() / idle.wall();
    }

    /** Sends all points before one, and waits until the lake has derived everything from them. */
    private void send(List<Phone> phone, int end, Duration between) throws IOException, InterruptedException {
        try (var load = new Load(phone, Wire.http(lake.port()), new Load.Plan(1, between, end, false))) {
            load.await();
        }
        do {
            lake.pause((int) PACE.toMillis());
        } while (!lake.isUpToDate());
    }
}
