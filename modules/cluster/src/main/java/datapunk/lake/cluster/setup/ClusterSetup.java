package datapunk.lake.cluster.setup;

import static java.util.stream.Collectors.joining;

import datapunk.lake.cluster.setup.Secrets.Password;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.ClusterFile;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.servers.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The folder of a cluster file, in which {@code cluster init} keeps {@code secrets} and one folder for each host under
 * {@code hosts}. A host has a folder exactly while it is a member.
 */
public final class ClusterSetup {
    /** Written once, because it says how the host first joins etcd. */
    private static final String ETCD_MEMBERS = "etcd-members.env";

    private final Path file;
    private final Path folder;
    private final ClusterSpec spec;
    private final Function<Host, Layout> layouts;

    /** For hosts that run Debian with systemd. */
    public ClusterSetup(Path file) {
        this(file, ClusterFile.read(file));
    }

    private ClusterSetup(Path file, ClusterSpec spec) {
        this(file, spec, _ -> Layout.debian(spec));
    }

    /** For hosts with other layouts. */
    public ClusterSetup(Path file, ClusterSpec spec, Function<Host, Layout> layouts) {
        this.file = file.toAbsolutePath().normalize();
        this.folder = Objects.requireNonNull(this.file.getParent());
        this.spec = spec;
        this.layouts = layouts;
    }

    /** Writes a commented cluster file to start from. */
    public static void writeExample(Path file) throws IOException {
        Files.writeString(file, Template.fill(ClusterFile.NAME, Map.of()), StandardOpenOption.CREATE_NEW);
    }

    /** What the file says. */
    public ClusterSpec spec() {
        return spec;
    }

    /** The folder to copy to a host. */
    public Path hostFolder(String host) {
        return folder.resolve("hosts").resolve(host);
    }

    /** Writes the files of all hosts. The first run generates the secrets, and later runs keep them. */
    public void init() throws IOException {
        ClusterArchive.check(spec);
        Secrets secrets = Secrets.in(folder);
        if (!Files.exists(secrets.folder()) && !Files.exists(folder.resolve("hosts"))) {
            var unfinished = new Secrets(Files.createTempDirectory(folder, "secrets-"));
            unfinished.generate(spec.name());
            Files.move(unfinished.folder(), secrets.folder(), StandardCopyOption.ATOMIC_MOVE);
        }
        requireAuthority();
        Path founded = secrets.folder().resolve("founded");
        if (!Files.exists(founded)) {
            Map<String, String> peers = new LinkedHashMap<>();
            spec.hosts(Role.ETCD).forEach(host -> peers.put(host.name(), peerUrl(host)));
            for (Host host : spec.hosts()) {
                enrol(host, peers, "new");
            }
        }
        membership().requireSameHosts();
        refresh();
        SecretFile.writePrivately(founded, "");
    }

    /** Refuses unless this is the folder in which the secrets were generated. */
    public void requireAuthority() {
        Path key = Secrets.in(folder).authorityKey();
        if (!Files.exists(key)) {
            throw new ClusterException(key + " is missing. Run this command in the folder where you first ran "
                    + CommandName.with("cluster init") + ". For a new cluster, use an empty folder.");
        }
    }

    /** The members and what they were told when they got their files. */
    public Membership membership() {
        return new Membership(spec, folder.resolve("hosts"));
    }

    /** The URL at which a host's etcd talks to the others. */
    public String peerUrl(Host host) {
        return "https://" + spec.endpoint(host, Port.ETCD_PEER);
    }

    /** Adds a host to a running cluster, whose etcd members, this host included, have these peer URLs. */
    public void join(Host host, Map<String, String> peers) throws IOException {
        enrol(host, peers, "existing");
        refresh();
    }

    /** Sets a host's folder aside and updates the others. */
    public void leave(String host) throws IOException {
        Path removed = Files.createTempDirectory(folder, "removed-" + host + "-");
        Files.move(hostFolder(host), removed, StandardCopyOption.REPLACE_EXISTING);
        refresh();
    }

    private void enrol(Host host, Map<String, String> peers, String state) throws IOException {
        String members = peers.entrySet().stream()
                .map(peer -> peer.getKey() + "=" + peer.getValue())
                .collect(joining(","));
        if (host.runs(Role.ETCD)) {
            write(
                    host,
                    ETCD_MEMBERS,
                    "ETCD_INITIAL_CLUSTER=" + members + "\nETCD_INITIAL_CLUSTER_STATE=" + state + "\n");
        }
        write(host, ClusterFile.NAME, Files.readString(file));
    }

    /** Rewrites the files of all members, with new certificates. */
    private void refresh() throws IOException {
        Secrets secrets = Secrets.in(folder);
        var authority = CertificateAuthority.read(secrets);
        SecretFile.writePrivately(secrets.identity(), authority.issue("operator", List.of()));
        for (Host host : spec.hosts()) {
            if (membership().recorded(host.name()).isEmpty()) {
                continue;
            }
            Map<String, String> files = new HostFiles(spec, host, layouts.apply(host), secrets).render();
            files.put(ClusterFile.NAME, Files.readString(file));
            files.put("secrets/ca.pem", Files.readString(secrets.authority()));
            // etcd checks the address that a peer connects from, which on loopback is always 127.0.0.1.
            List<String> addresses =
                    host.address().startsWith("127.") ? List.of(host.address(), "127.0.0.1") : List.of(host.address());
            files.put("secrets/host.pem", authority.issue(host.name(), addresses));
            for (Password password : Password.values()) {
                if (host.runs(Role.DATABASE) || Password.OF_CLIENTS.contains(password)) {
                    files.put("secrets/" + password.fileName(), secrets.password(password) + "\n");
                }
            }
            for (var entry : files.entrySet()) {
                write(host, entry.getKey(), entry.getValue());
            }
        }
    }

    private void write(Host host, String name, String text) throws IOException {
        Path target = hostFolder(host.name()).resolve(name);
        Files.createDirectories(
                Objects.requireNonNull(target.getParent()),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        SecretFile.writePrivately(target, text);
    }
}
