package datapunk.lake.cluster.spec;

/** What happens to writes while no standby is available. */
public enum Durability {
    /** They are refused, so every acknowledged write is on two hosts. */
    QUORUM,
    /** They are acknowledged with one copy. */
    AVAILABLE
}
