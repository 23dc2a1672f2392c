package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.ClusterFile;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.model.program.CommandName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Compares the cluster file with the copies that the members were given, to catch edits that new configuration files
 * cannot carry out.
 */
public record Membership(ClusterSpec spec, Path hosts) {
    private static final String START_AGAIN =
            " If the cluster has never run, delete the folders hosts and secrets, and run the command again.";

    /** The cluster file as a member got it; empty if there is no such member. */
    public Optional<ClusterSpec> recorded(String name) {
        return Optional.of(hosts.resolve(name).resolve(ClusterFile.NAME))
                .filter(copy -> !name.contains("/") && !name.startsWith(".") && Files.exists(copy))
                .map(ClusterFile::read);
    }

    /** The names of the members. */
    public List<String> names() throws IOException {
        if (!Files.isDirectory(hosts)) {
            return List.of();
        }
        try (var folders = Files.list(hosts)) {
            return folders.map(folder -> String.valueOf(folder.getFileName()))
                    .filter(name -> recorded(name).isPresent())
                    .sorted()
                    .toList();
        }
    }

    /** Refuses while a member is missing from the cluster file. */
    public void requireNoneDropped() throws IOException {
        for (String name : names()) {
            if (spec.hosts().stream().noneMatch(host -> host.name().equals(name))) {
                throw new ClusterException("Host " + name + " is no longer in the cluster file. To remove it, run: "
                        + CommandName.with("cluster remove-node " + name) + "\n" + START_AGAIN.strip());
            }
        }
    }

    void requireSameHosts() throws IOException {
        requireNoneDropped();
        requireUnchanged("");
        for (Host host : spec.hosts()) {
            if (recorded(host.name()).isEmpty()) {
                throw new ClusterException("Host " + host.name() + " is not a member yet. To add it, run: "
                        + CommandName.with("cluster add-node " + host.name()) + "\n" + START_AGAIN.strip());
            }
        }
    }

    /** Refuses changes to the identity of the cluster or of any member but the named one. */
    public void requireUnchanged(String except) {
        for (Host host : spec.hosts()) {
            recorded(host.name()).filter(_ -> !host.name().equals(except)).ifPresent(old -> compare(old, host));
        }
    }

    private void compare(ClusterSpec old, Host host) {
        if (!old.name().equals(spec.name())
                || old.firstPort() != spec.firstPort()
                || old.software().postgresql() != spec.software().postgresql()
                || old.software().etcd3() != spec.software().etcd3()) {
            throw new ClusterException("name, first-port, postgresql and dcs cannot change in an existing cluster. Undo"
                    + " the change, or set up a new cluster and restore a backup into it." + START_AGAIN);
        }
        Host before = old.host(host.name());
        if (!before.address().equals(host.address()) || !before.roles().equals(host.roles())) {
            throw new ClusterException("The address or the roles of host " + host.name() + " have changed. Run "
                    + CommandName.with("cluster remove-node " + host.name()) + ", then add-node." + START_AGAIN);
        }
    }
}
