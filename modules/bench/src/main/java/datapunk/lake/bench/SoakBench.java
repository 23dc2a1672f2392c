package datapunk.lake.bench;

import datapunk.lake.bench.live.Books;
import datapunk.lake.bench.live.Load;
import datapunk.lake.bench.live.Phone;
import datapunk.lake.bench.live.Wire;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lake bench soak}: a long, hostile load of phones, after which the books must be balanced. */
@Command(
        name = "soak",
        mixinStandardHelpOptions = true,
        description = "Send for several minutes with malformed messages and dropped connections, then verify every"
                + " acknowledged point.")
final class SoakBench extends ServerBench {
    private static final int PHONES = 32;

    @Option(names = "--minutes", defaultValue = "10", description = "Duration (${DEFAULT-VALUE}).")
    private int minutes = 10;

    @Option(
            names = "--rate",
            defaultValue = "2500",
            description = "Messages per second, half over HTTP and half over MQTT (${DEFAULT-VALUE}).")
    private int rate = 2500;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        int port = LakeProcess.freePort();
        settings.put("LAKE_MQTT_PORT", String.valueOf(port));
        try (LakeProcess lake = start(folder, postgres);
                Connection database = ReferenceTable.ofPoints(postgres).connect()) {
            List<Phone> phones = Phone.add(lake, "owntracks", PHONES, LiveBench.START);
            var plan = new Load.Plan(1, Duration.ofSeconds(PHONES).dividedBy(rate), Integer.MAX_VALUE, true);
            try (var http = new Load(phones.subList(0, PHONES / 2), Wire.http(lake.port()), plan);
                    var mqtt = new Load(phones.subList(PHONES / 2, PHONES), Wire.mqtt(port), plan)) {
                for (int minute = 1; minute <= minutes; minute++) {
                    lake.pause(60_000);
                    say("minute " + minute + ": HTTP " + http.points() + " " + http.failures() + ", MQTT "
                            + mqtt.points() + " " + mqtt.failures());
                }
                put("acked_per_s", (http.points() + mqtt.points()) / (60.0 * minutes));
            }
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
            LiveBench.report(Books.of(phones, lake, database), result);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }
}
