package datapunk.lake.cluster.local;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.setup.ClusterSetup;
import datapunk.lake.cluster.setup.Layout;
import datapunk.lake.cluster.setup.Service;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.ClusterFile;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.cluster.status.Waiting;
import datapunk.lake.servers.OsAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** All hosts of a cluster in one folder on this machine, with the configuration that real hosts get. */
public final class LocalCluster implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(3);

    /** Leaves room for the name of a host and of PostgreSQL's socket, whose path is limited to 107 bytes. */
    private static final int MAX_FOLDER = 60;

    private final Path folder;
    private final List<String> lake;
    private final Function<Host, List<String>> prefixes;
    private final Path postgresBin;

    /**
     * The cluster in a folder, which may exist already. Starts nothing.
     *
     * @param lake the command that runs the lake, without arguments
     * @param prefixes what to put before the commands of a host, such as {@code ip netns exec NAME}
     */
    public LocalCluster(Path folder, List<String> lake, Function<Host, List<String>> prefixes) {
        this.folder = folder.toAbsolutePath().normalize();
        this.lake = List.copyOf(lake);
        this.prefixes = prefixes;
        if (!this.folder.toString().matches(ClusterFile.PLAIN_PATH)
                || this.folder.toString().length() > MAX_FOLDER) {
            throw new ClusterException("Cannot run a cluster in " + folder + ". Its path must have at most "
                    + MAX_FOLDER + " characters and no spaces.");
        }
        this.postgresBin = Programs.require().bin();
    }

    /** The cluster file. */
    public Path file() {
        return folder.resolve(ClusterFile.NAME);
    }

    /** Writes the cluster file and the configuration of all hosts. */
    public void init(String clusterFile) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(file(), clusterFile);
        setup().init();
    }

    /** For adding and removing hosts, as the cluster file is now. */
    public ClusterSetup setup() {
        return new ClusterSetup(file(), ClusterFile.read(file()), this::layout);
    }

    /** A host of the cluster file. */
    public LocalHost host(String name) throws IOException {
        return host(ClusterFile.read(file()).host(name), account());
    }

    /** All hosts of the cluster file. */
    public List<LocalHost> hosts() throws IOException {
        List<String> account = account();
        List<LocalHost> hosts = new ArrayList<>();
        for (Host host : ClusterFile.read(file()).hosts()) {
            hosts.add(host(host, account));
        }
        return hosts;
    }

    /** Starts everything but the lake processes, and waits until all standbys replicate. */
    public ClusterStatus startServers(ClusterClient client) throws IOException {
        List<LocalHost> hosts = hosts();
        Service[] servers = {Service.ETCD, Service.REDIS, Service.SENTINEL, Service.PATRONI, Service.HAPROXY};
        hosts.forEach(host -> host.start(servers));
        return Waiting.until(client, "the cluster to start (logs: " + folder + "/local)", START_LIMIT, status -> {
            hosts.forEach(host -> requireRunning(host, servers));
            return isReplicated(client.spec(), status);
        });
    }

    /** Whether there is a primary, a synchronous standby, and a current copy on every database host. */
    public static boolean isReplicated(ClusterSpec spec, ClusterStatus status) {
        return status.quorum().copies() == spec.hosts(Role.DATABASE).size()
                && status.nodes().stream().anyMatch(node -> node.role() == NodeRole.SYNC_STANDBY);
    }

    /** Throws with the end of the log if one of a host's services has exited. */
    public static void requireRunning(LocalHost host, Service... services) {
        for (Service service : services) {
            if (!host.isRunning(service)) {
                throw new ClusterException(service.id() + " of host " + host.name() + " has exited. End of its log:\n"
                        + endOf(host.log(service)));
            }
        }
    }

    private static String endOf(Path log) {
        try {
            List<String> lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 8), lines.size()));
        } catch (IOException e) {
            return "(cannot read " + log + ")";
        }
    }

    /** Kills all hosts. The folder stays. */
    @Override
    public void close() throws IOException {
        if (Files.exists(file())) {
            hosts().forEach(LocalHost::kill);
        }
    }

    private LocalHost host(Host host, List<String> account) throws IOException {
        List<String> prefix = new ArrayList<>(prefixes.apply(host));
        prefix.addAll(account);
        return new LocalHost(host, layout(host), ownFolder(host), prefix);
    }

    /** The prefix that avoids running as root, which PostgreSQL refuses. */
    private List<String> account() throws IOException {
        Files.createDirectories(folder.resolve("state"));
        return OsAccount.of(folder, folder).prefix();
    }

    private Path ownFolder(Host host) throws IOException {
        return Files.createDirectories(folder.resolve("local").resolve(host.name()));
    }

    private Layout layout(Host host) {
        return new Layout(
                folder.resolve("hosts").resolve(host.name()),
                folder.resolve("state").resolve(host.name()),
                postgresBin,
                lake);
    }
}
