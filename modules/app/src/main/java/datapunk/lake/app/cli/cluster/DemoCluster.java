package datapunk.lake.app.cli.cluster;

import datapunk.lake.app.cli.demo.DemoRun;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.local.LocalCluster;
import datapunk.lake.cluster.local.LocalHost;
import datapunk.lake.cluster.local.Programs;
import datapunk.lake.cluster.setup.Service;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.cluster.spec.Software;
import datapunk.lake.cluster.status.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The demo's hosts: three with a database, and two with a lake, so that its pages survive every failover. */
record DemoCluster(Path folder) {
    LocalCluster local() {
        return new LocalCluster(folder, DemoRun.buildLakeCommand(), _ -> List.of());
    }

    /** Writes the configuration, on loopback addresses that another demo is unlikely to have. */
    void init() throws IOException {
        LocalCluster cluster = local();
        var random = ThreadLocalRandom.current();
        String patroni = Programs.patroniVersion();
        cluster.init("""
                name: demo
                patroni: %2$s
                dcs: %3$s
                hosts:
                  - {name: a, address: %1$s.1, runs: [database, etcd]}
                  - {name: b, address: %1$s.2, runs: [database, etcd]}
                  - {name: c, address: %1$s.3, runs: [database, etcd]}
                  - {name: lake1, address: %1$s.4, runs: [lake]}
                  - {name: lake2, address: %1$s.5, runs: [lake]}
                settings:
                  lake.host: 127.0.0.1
                  lake.port: 0
                  lake.open: true
                  lake.originals.url: %4$s
                  lake.search.meaning: false
                  lake.backup.keep: 0
                """.formatted(
                        "127." + random.nextInt(100, 250) + "." + random.nextInt(250),
                        patroni,
                        Software.isSafeWithEtcd3(patroni) ? "etcd3" : "etcd",
                        Files.createDirectories(folder.resolve("originals"))));
    }

    /** Starts the lake processes and waits until they listen. */
    List<RunningProcess> startLakes(ClusterClient client) throws IOException {
        List<LocalHost> hosts = local().hosts().stream()
                .filter(host -> host.host().runs(Role.LAKE))
                .toList();
        hosts.forEach(LocalHost::start);
        List<RunningProcess> lakes = new ArrayList<>();
        for (LocalHost host : hosts) {
            Waiting.until(client, host.name() + " to start", Duration.ofMinutes(3), _ -> {
                LocalCluster.requireRunning(host, Service.LAKE);
                return RunningProcess.of(host.layout().lakeData()).isPresent();
            });
            lakes.add(RunningProcess.of(host.layout().lakeData()).orElseThrow());
        }
        return lakes;
    }

    /** Kills the hosts. */
    void stop() throws IOException {
        if (Files.exists(folder.resolve("hosts"))) {
            local().close();
        }
    }
}
