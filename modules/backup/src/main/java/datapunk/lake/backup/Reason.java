package datapunk.lake.backup;

/** Why a backup was made. */
public enum Reason {
    /** Every night. */
    NIGHT("nightly"),
    /** Before a new version changed the schema. */
    UPDATE("before an update"),
    /** Somebody asked for it. It stays until somebody deletes it. */
    REQUEST("by hand");

    private final String words;

    Reason(String words) {
        this.words = words;
    }

    /** For people. */
    public String words() {
        return words;
    }
}
