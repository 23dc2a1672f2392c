package datapunk.lake.immich;

/** A version of Immich, and what its API accepts. */
record ServerVersion(int major, int minor) {
    /** The oldest that is supported, which is assumed if a server does not tell its version. */
    static final ServerVersion OLDEST = new ServerVersion(1, 133);

    /** Whether previews take the parameter {@code edited}. */
    boolean hasEdits() {
        return isAtLeast(2, 5);
    }

    /** Whether a search takes {@code filter}, {@code orderBy} and {@code cursor}. */
    boolean hasCursors() {
        return isAtLeast(3, 2);
    }

    private boolean isAtLeast(int wantedMajor, int wantedMinor) {
        return major > wantedMajor || (major == wantedMajor && minor >= wantedMinor);
    }
}
