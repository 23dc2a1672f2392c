package datapunk.lake.bench.cluster;

import datapunk.lake.cluster.local.LocalHost;
import datapunk.lake.cluster.setup.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Point-in-time recovery of the cluster, by the commands of the manual. */
record Recovery(Testbed testbed) {
    private static final String EARLIEST = "lake_recovery_earliest_timestamp_seconds ";

    /** Waits until the archive has a base backup that ended before now. */
    void awaitArchive() throws IOException, InterruptedException {
        Lakes lakes = testbed.lakes;
        Poll.until(
                "the first base backup",
                () -> lakes.text(lakes.request(testbed.primary(), "/metrics"))
                        .lines()
                        .filter(line -> line.startsWith(EARLIEST))
                        .anyMatch(line -> Double.parseDouble(line.substring(EARLIEST.length()))
                                < Instant.now().getEpochSecond()));
    }

    /** Stops the lake processes, runs {@code restore --to} on the primary's host, and starts them again. */
    void restore(Instant target) throws IOException, InterruptedException {
        LocalHost host = testbed.host(testbed.primary());
        Network.HOSTS.forEach(name -> testbed.host(name).stop(Service.LAKE));
        List<String> command = new ArrayList<>(host.prefix());
        command.addAll(host.layout().lake());
        command.addAll(List.of("restore", "--to", target.toString()));
        Path log = host.folder().resolve("restore.log");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("LAKE_"));
        builder.environment().put("LAKE_CONFIG", host.layout().lakeSettings().toString());
        if (builder.start().waitFor() != 0) {
            throw new IOException("The recovery failed:\n" + Files.readString(log));
        }
        testbed.recover();
    }
}
