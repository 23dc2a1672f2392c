package datapunk.lake.cluster.spec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The contents of a cluster file.
 *
 * @param archive the folder or {@code s3://} URL for point-in-time recovery
 * @param parameters additional PostgreSQL parameters
 * @param settings lake settings for every host
 */
public record ClusterSpec(
        String name,
        Durability durability,
        List<Host> hosts,
        int firstPort,
        Software software,
        Optional<String> archive,
        Map<String, String> parameters,
        Map<String, String> settings) {
    public ClusterSpec {
        hosts = List.copyOf(hosts);
        parameters = Map.copyOf(parameters);
        settings = Map.copyOf(settings);
    }

    /** The hosts with this role. */
    public List<Host> hosts(Role role) {
        return hosts.stream().filter(host -> host.runs(role)).toList();
    }

    /** The host with this name, or an exception that lists the names. */
    public Host host(String wanted) {
        return hosts.stream()
                .filter(host -> host.name().equals(wanted))
                .findFirst()
                .orElseThrow(() -> new ClusterException("The cluster file has no host \"" + wanted
                        + "\". Its hosts are "
                        + String.join(", ", hosts.stream().map(Host::name).toList()) + "."));
    }

    /** The number of a port, which is the same on all hosts. */
    public int port(Port port) {
        return firstPort + port.offset;
    }

    /** A host's {@code address:port}. */
    public String endpoint(Host host, Port port) {
        return host.address() + ":" + port(port);
    }

    /** The lake settings that the file gives a host. */
    public Map<String, String> settings(Host host) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(host.settings());
        return all;
    }
}
