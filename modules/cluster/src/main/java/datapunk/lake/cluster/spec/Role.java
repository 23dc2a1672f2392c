package datapunk.lake.cluster.spec;

/** What a host runs. */
public enum Role {
    /** PostgreSQL under Patroni. */
    DATABASE,
    /** The services that vote: etcd, and Redis with its Sentinel. */
    ETCD,
    /** A lake process and the HAProxy that connects it to the primary. */
    LAKE
}
