package datapunk.lake.cluster.local;

import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The programs that a cluster on this machine needs. */
public final class Programs {
    private static final Map<String, String> PACKAGES = Map.of(
            "etcd", "etcd-server",
            "patroni", "python3-etcd patroni",
            "haproxy", "haproxy",
            "redis-server", "redis-server");

    private Programs() {}

    /** The Debian packages that are missing. */
    public static List<String> missing() {
        List<String> missing = new ArrayList<>();
        PACKAGES.forEach((program, packages) -> {
            if (!isInstalled(program)) {
                missing.add(packages);
            }
        });
        if (ServerSearch.ofThisMachine().newest().isEmpty()) {
            missing.add("postgresql postgresql-postgis");
        }
        return missing.stream().sorted().toList();
    }

    /** Whether the hosts' start script finds this program. */
    public static boolean isInstalled(String program) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":", -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** The version of the installed Patroni. */
    public static String patroniVersion() {
        return Shell.run("patroni", "--version").output().replaceFirst("(?s).*patroni ([0-9.]+).*", "$1");
    }

    /** PostgreSQL with PostGIS, or an exception that lists everything that is missing. */
    public static ServerSearch.Postgres require() {
        if (!Files.isDirectory(Path.of("/proc/self"))) {
            throw new ClusterException("A cluster needs Linux.");
        }
        List<String> missing = missing();
        if (!missing.isEmpty()) {
            throw new ClusterException("Required software is missing. On Debian, install it with: sudo apt-get install "
                    + String.join(" ", missing));
        }
        return ServerSearch.ofThisMachine().newest().orElseThrow();
    }
}
