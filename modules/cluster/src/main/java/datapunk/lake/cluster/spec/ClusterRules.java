package datapunk.lake.cluster.spec;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Refuses clusters that would lose data or could not survive the loss of a host. */
public final class ClusterRules {
    /** Why {@code synchronous_standby_names} must be left to Patroni. */
    public static final String HAND_SET_STANDBYS = "synchronous_standby_names is set by hand, so Patroni can promote a"
            + " standby that lacks acknowledged data.";

    private static final String MANAGED_PARAMETERS = "synchronous_commit|fsync|full_page_writes|wal_log_hints"
            + "|hot_standby|listen_addresses|port|ssl.*|unix_socket_.*|archive_(mode|command|library)|restore_command"
            + "|primary_.*|recovery_target.*|hba_file|data_directory|cluster_name";

    private static final String MANAGED_SETTINGS =
            "lake\\.(data|database\\.url|redis\\..*|cluster\\.folder|recovery\\.archive)";

    private ClusterRules() {}

    /** Why an even number of etcd members is refused. */
    public static String evenMembers(int members) {
        return "etcd has " + members + " members. An even number survives no more failures than " + (members - 1)
                + ", and an even split leaves no majority.";
    }

    static void check(ClusterSpec spec) {
        checkHosts(spec.hosts());
        checkRoles(spec);
        require(
                spec.firstPort() >= 1024 && spec.port(Port.SENTINEL) <= 65_535,
                "invalid first-port \"" + spec.firstPort() + "\". Use a number from 1024 to 65529.");
        Software software = spec.software();
        require(
                !software.etcd3() || Software.isSafeWithEtcd3(software.patroni()),
                Software.etcd3Problem(software.patroni()));
        for (String name : spec.parameters().keySet()) {
            require(
                    !name.equals("synchronous_standby_names"),
                    HAND_SET_STANDBYS + " Remove it from \"parameters\", and choose with \"durability\" instead.");
            require(
                    !name.matches(MANAGED_PARAMETERS),
                    "the cluster sets " + name + " itself. Remove it from \"parameters\".");
        }
        spec.hosts()
                .forEach(host -> spec.settings(host)
                        .keySet()
                        .forEach(name -> require(
                                !name.matches(MANAGED_SETTINGS),
                                "the cluster sets " + name + " itself. Remove it from \"settings\".")));
    }

    private static void checkHosts(List<Host> hosts) {
        Set<String> seen = new HashSet<>();
        for (Host host : hosts) {
            require(seen.add(host.name()), "two hosts are named \"" + host.name() + "\". Rename one.");
            require(seen.add(host.address()), "two hosts have the address " + host.address() + ". Correct one.");
            require(!host.roles().isEmpty(), "host " + host.name() + " runs nothing. Remove it, or its \"runs\".");
        }
    }

    private static void checkRoles(ClusterSpec spec) {
        int etcd = spec.hosts(Role.ETCD).size();
        require(
                etcd >= 3,
                "surviving the loss of a host takes at least 3 etcd members, but there are " + etcd
                        + ". Add hosts under \"hosts\". A small machine with \"runs: [etcd]\" is enough.");
        require(etcd % 2 == 1, evenMembers(etcd) + " Give one host \"runs: [database, lake]\", or add a host.");
        int databases = spec.hosts(Role.DATABASE).size();
        require(databases >= 2, "a cluster needs at least 2 hosts that run the database. Add it to their \"runs\".");
        require(
                databases >= 3 || spec.durability() == Durability.AVAILABLE,
                "with 2 database hosts and durability quorum, losing either stops all writes. Add a third, or set"
                        + " \"durability: available\".");
        require(!spec.hosts(Role.LAKE).isEmpty(), "no host runs the lake. Add it to the \"runs\" of two hosts.");
        for (Host host : spec.hosts(Role.DATABASE)) {
            require(
                    spec.archive().isEmpty() || host.runs(Role.LAKE),
                    "the lake on the primary's host makes the archive's base backups. Add lake to the \"runs\" of "
                            + host.name() + ".");
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new ClusterException(problem);
        }
    }
}
