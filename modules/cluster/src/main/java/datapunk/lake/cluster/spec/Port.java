package datapunk.lake.cluster.spec;

/** The ports of a host, in the order in which they follow {@code first-port}. */
public enum Port {
    ETCD(0),
    ETCD_PEER(1),
    PATRONI(2),
    POSTGRES(3),
    HAPROXY(4),
    REDIS(5),
    SENTINEL(6);

    final int offset;

    Port(int offset) {
        this.offset = offset;
    }
}
