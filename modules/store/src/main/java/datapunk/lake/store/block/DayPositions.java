package datapunk.lake.store.block;

/** Where the stored and the incoming observations of a day are after their union, and what became of the incoming ones. */
public interface DayPositions {
    /** Number of observations after the union. */
    int size();

    /** New position of each observation that was stored before. */
    int[] oldPositions();

    /** New position of each incoming observation. */
    int[] newPositions();

    /** Number of new keys. */
    int stored();

    /** Number of incoming observations that were stored before. */
    int duplicate();

    /** Number of incoming observations whose key was stored with another payload. */
    int superseded();

    /** Whether the day changed. */
    default boolean changed() {
        return stored() + superseded() > 0;
    }
}
