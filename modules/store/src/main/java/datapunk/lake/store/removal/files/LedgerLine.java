package datapunk.lake.store.removal.files;

import java.util.Map;
import java.util.UUID;

/**
 * One content of an import.
 *
 * @param whole whether it was read to its end and nothing was left out
 * @param observations number of its records by kind
 * @param rejected number of its records that could not be imported
 * @param hasSkippedParts whether its reader passed over data that the lake does not store
 * @param isDeleted whether all of its records were deleted permanently
 * @param deleted number of its records that the import skipped because they had been deleted
 */
record LedgerLine(
        int ordinal,
        String path,
        UUID content,
        String format,
        boolean whole,
        long bytes,
        Map<String, Long> observations,
        long rejected,
        boolean hasSkippedParts,
        boolean isDeleted,
        long deleted) {}
