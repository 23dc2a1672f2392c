package datapunk.lake.bench.cluster;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A private network: one namespace for each host, and one with the bridge, in which the clients run. The machine's own
 * namespace is never changed, and nothing inside has a route out.
 *
 * @param prefix of the names of the namespaces
 */
record Network(String prefix) {
    /** The names of the hosts. */
    static final List<String> HOSTS = List.of("a", "b", "c");

    /** The namespace of the bridge and the clients. */
    static final String CLIENTS = "clients";

    private static final String SUBNET = "10.31.0.";
    private static final String NOWHERE = "02:00:00:00:00:ff";

    /** The address of a host. */
    static String address(String host) {
        return SUBNET + (HOSTS.indexOf(host) + 11);
    }

    /** What to put before a command to run it in a namespace. */
    List<String> enter(String name) {
        return List.of("ip", "netns", "exec", namespace(name));
    }

    void create() throws IOException {
        add(CLIENTS);
        ip(CLIENTS, "link add switch type bridge");
        ip(CLIENTS, "address add " + SUBNET + "1/24 dev switch");
        ip(CLIENTS, "link set switch address 02:00:00:00:00:01 up");
        for (String host : HOSTS) {
            add(host);
            ip(CLIENTS, "link add port-" + host + " type veth peer name eth0 netns " + namespace(host));
            ip(host, "address add " + address(host) + "/24 dev eth0");
            ip(host, "link set eth0 up");
            plugIn(host);
        }
    }

    private void add(String name) throws IOException {
        run(List.of("ip", "netns", "add", namespace(name)));
        ip(name, "link set lo up");
    }

    /** Makes a host silent. Unlike killing its processes, this sends no resets to their peers. */
    void unplug(String host) throws IOException {
        ip(CLIENTS, "link set dev port-" + host + " nomaster");
    }

    private void plugIn(String host) throws IOException {
        ip(CLIENTS, "link set dev port-" + host + " master switch up");
    }

    /** Silently drops all packets between a host and the other hosts. Clients still reach every host. */
    void isolate(String host) throws IOException {
        for (String other : HOSTS) {
            if (!other.equals(host)) {
                ip(host, misdirect(other));
                ip(other, misdirect(host));
            }
        }
    }

    private static String misdirect(String host) {
        return "neighbour replace " + address(host) + " lladdr " + NOWHERE + " nud permanent dev eth0";
    }

    /** Undoes {@link #unplug} and {@link #isolate}. */
    void heal() throws IOException {
        for (String host : HOSTS) {
            ip(host, "neighbour flush dev eth0 nud permanent");
            plugIn(host);
        }
    }

    /** Kills the processes in the namespaces, which were all started by the drills, and deletes the namespaces. */
    void remove() {
        for (String name : Stream.concat(Stream.of(CLIENTS), HOSTS.stream()).toList()) {
            Shell.Result inside = Shell.run("ip", "netns", "pids", namespace(name));
            if (inside.ok()) {
                inside.output()
                        .lines()
                        .filter(line -> line.matches("[0-9]+"))
                        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                        .forEach(ProcessHandle::destroyForcibly);
                Shell.run("ip", "netns", "delete", namespace(name));
            }
        }
    }

    private String namespace(String name) {
        return prefix + "-" + name;
    }

    private void ip(String name, String words) throws IOException {
        run(Stream.concat(Stream.of("ip", "-n", namespace(name)), Stream.of(words.split(" ")))
                .toList());
    }

    private static void run(List<String> command) throws IOException {
        Shell.Result result = Shell.run(command);
        if (!result.ok()) {
            throw new IOException("\"" + String.join(" ", command) + "\" failed: "
                    + result.output().strip());
        }
    }
}
