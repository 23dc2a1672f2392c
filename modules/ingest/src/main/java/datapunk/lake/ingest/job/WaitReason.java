package datapunk.lake.ingest.job;

import datapunk.lake.bus.Fault;
import datapunk.lake.ingest.source.InputSource;
import java.util.Locale;

/** Says what a waiting import waits for. */
final class WaitReason {
    /** What PostgreSQL writes for one record, measured with a first import of three million fixes; bytes. */
    private static final long BYTES_PER_RECORD = 60;

    /** What PostgreSQL needs to work at all; bytes. With less than half of it, the disk counts as full. */
    private static final long RESERVE = 64_000_000;

    private static final long MEGABYTE = 1_000_000;

    private WaitReason() {}

    /**
     * The reason, such as "the disk is full; about 2.1 GB more is needed".
     *
     * @param fault why the last call failed
     * @param freeBytes what is free on the disk of the database, {@link Long#MAX_VALUE} when unknown
     * @param recordsLeft estimated number of records that are not stored yet
     */
    static String of(Fault fault, long freeBytes, long recordsLeft) {
        if (fault.code().equals(InputSource.STORAGE_AWAY)) {
            return "object storage (" + fault.detail() + ")";
        }
        boolean known = freeBytes != Long.MAX_VALUE;
        if (!fault.code().equals("database-full") && (!known || freeBytes > RESERVE / 2)) {
            return "the database";
        }
        long needed = RESERVE + recordsLeft * BYTES_PER_RECORD - (known ? freeBytes : 0);
        return "the disk is full; about " + size(Math.max(needed, MEGABYTE)) + " more is needed";
    }

    private static String size(long bytes) {
        double megabytes = Math.ceil((double) bytes / MEGABYTE);
        return megabytes < 1_000
                ? String.format(Locale.ROOT, "%.0f MB", megabytes)
                : String.format(Locale.ROOT, "%.1f GB", megabytes / 1_000);
    }
}
