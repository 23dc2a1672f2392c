package datapunk.lake.ingest.job;

/**
 * How much of an import is processed at once.
 *
 * @param recordsPerBatch most records of a batch
 * @param batchesInFlight most batches of an import in flight
 * @param recordsPerChunk records after which a chunk is committed; a long item counts as several
 * @param recordsPerIndexUpdate records after which the index is updated while an import still runs
 * @param linesBeforeGroups lines of the report after which small files are committed in groups
 */
public record ImportLimits(
        int recordsPerBatch,
        int batchesInFlight,
        int recordsPerChunk,
        long recordsPerIndexUpdate,
        int linesBeforeGroups) {
    private static final int CHARACTERS_PER_RECORD = 100;

    /** About how much text is committed at once when records were sorted before. */
    public long charactersPerSortedChunk() {
        return (long) recordsPerChunk * CHARACTERS_PER_RECORD;
    }

    /** Suits a small machine. */
    public static final ImportLimits DEFAULT = new ImportLimits(1000, 8, 131_072, 1_000_000, 16);

    /** System property with which tests of whole processes get many chunks from a small file. It is not a setting. */
    public static final String CHUNK_PROPERTY = "lake.test.chunk";

    /** The default limits, unless {@link #CHUNK_PROPERTY} is set. */
    public static ImportLimits ofThisProcess() {
        return new ImportLimits(
                DEFAULT.recordsPerBatch,
                DEFAULT.batchesInFlight,
                Integer.getInteger(CHUNK_PROPERTY, DEFAULT.recordsPerChunk),
                DEFAULT.recordsPerIndexUpdate,
                DEFAULT.linesBeforeGroups);
    }

    public ImportLimits {
        check(recordsPerBatch >= 1 && recordsPerBatch <= 1000, "recordsPerBatch must be 1 to 1000");
        check(batchesInFlight >= 1 && batchesInFlight <= 64, "batchesInFlight must be 1 to 64");
        check(recordsPerChunk >= 1, "recordsPerChunk must be at least 1");
        check(recordsPerIndexUpdate >= 1, "recordsPerIndexUpdate must be at least 1");
    }

    private static void check(boolean valid, String message) {
        if (!valid) {
            throw new IllegalArgumentException(message);
        }
    }
}
