package datapunk.lake.timeline.track;

/** How the fixes of one device and day enter a person's track. The ordinals are stored. */
public enum Role {
    /** The basis of the day. */
    PRIMARY,
    /** Fills the silences of the primary device. */
    BACKUP,
    /** A watch or bike computer: replaces the primary device during recordings that start or end near it. */
    RECORDER,
    /** A recorder known to be the person's: its recordings may also start and end elsewhere in the region. */
    OWN_RECORDER
}
