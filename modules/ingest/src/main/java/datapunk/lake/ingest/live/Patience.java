package datapunk.lake.ingest.live;

/** Ends the reading of a message that holds up an event loop. A short one can: what it says once counts for each record. */
final class Patience {
    private static final long NANOS = 10_000_000;

    /** A message with no more records is slow only because its thread had to wait. */
    private static final int FEW = 8;

    private final long begun = System.nanoTime();
    private int records;

    /** The message has to be read on a worker. */
    static final class ExhaustedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Notes a record or a reject. @throws ExhaustedException if the time is over */
    void spend() {
        if (++records > FEW && System.nanoTime() - begun > NANOS) {
            throw new ExhaustedException();
        }
    }
}
