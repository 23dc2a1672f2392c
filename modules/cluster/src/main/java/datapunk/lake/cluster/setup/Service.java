package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Role;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A program that runs on cluster hosts, in the order of starting. */
public enum Service {
    ETCD(Role.ETCD),
    REDIS(Role.ETCD),
    SENTINEL(Role.ETCD),
    PATRONI(Role.DATABASE),
    HAPROXY(Role.LAKE),
    LAKE(Role.LAKE);

    private final Role role;

    Service(Role role) {
        this.role = role;
    }

    /** The services of a host. */
    public static List<Service> of(Host host) {
        return Stream.of(values()).filter(service -> host.runs(service.role)).toList();
    }

    /** The argument of {@code start.sh}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
