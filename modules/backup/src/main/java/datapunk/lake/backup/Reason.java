package datapunk.lake.backup;

/** Why a backup was made. */
public enum Reason {
    /** Every night. */
    NIGHT("nightly"),
    /** Before a new version changed the schema. */
    UPDATE("before an update"),
    /** Before a restore replaced a member. */
    RESTORE("before a restore"),
    /** Somebody asked for it. It stays until somebody deletes it. */
    REQUEST("by hand");

    private final String words;

    Reason(String words) {
        this.words = words;
    }

    /** Whether the lake has made it only as a way back, so that it expires. */
    public boolean isSafetyCopy() {
        return this == UPDATE || this == RESTORE;
    }

    /** For people. */
    public String words() {
        return words;
    }
}
