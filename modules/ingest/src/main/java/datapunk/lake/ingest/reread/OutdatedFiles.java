package datapunk.lake.ingest.reread;

import datapunk.lake.bus.ingest.IngestApi.RereadableImport;
import datapunk.lake.bus.store.RereadApi.Cause;
import datapunk.lake.bus.store.RereadApi.OutdatedImport;
import datapunk.lake.bus.store.RereadApi.OutdatedReading;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.objects.bucket.BucketUrl;
import java.io.File;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The outdated readings of one import, and the state of its files.
 *
 * @param missing the files that this process cannot read
 * @param skipped the names of these, and of the other files that the lake does not read without being asked
 */
record OutdatedFiles(
        UUID id, OutdatedImport stored, List<OutdatedReading> readings, List<InputPath> missing, Set<String> skipped) {
    /** Looks at the files. Blocks. */
    static OutdatedFiles inspect(UUID id, OutdatedImport stored, List<OutdatedReading> readings, InputSource source) {
        List<InputPath> missing = stored.inputs().stream()
                .filter(input -> !source.isAvailable(input))
                .toList();
        Set<String> skipped = missing.stream().map(InputPath::name).collect(Collectors.toSet());
        stored.inputs().stream()
                .filter(input -> !input.kept() && needsConsent(input, stored))
                .forEach(input -> skipped.add(input.name()));
        return new OutdatedFiles(id, stored, readings, missing, skipped);
    }

    /** A file that has changed is not what the user imported, and reading a bucket contacts another machine. */
    private static boolean needsConsent(InputPath input, OutdatedImport stored) {
        return BucketUrl.isUrl(input.path())
                || stored.changed().contains(input.path())
                || new File(input.path()).lastModified() > stored.ended().orElse(Long.MAX_VALUE);
    }

    /** Whether the lake should re-read the import now. */
    boolean isDue() {
        return stored.ended().isPresent()
                && skipped.size() < stored.skipped().orElse(Integer.MAX_VALUE)
                && stored.inputs().stream().anyMatch(input -> !skipped.contains(input.name()))
                && readings.stream()
                        .anyMatch(reading -> reading.cause() != Cause.LOOSER_MASKING
                                && !skipped.contains(findFileName(reading.path())));
    }

    /** Whether files have gone while the last attempt was reading them. */
    boolean hasLostFiles() {
        return stored.hasFailed() && skipped.size() > stored.skipped().orElse(Integer.MAX_VALUE);
    }

    /** Whether the user should know of it. Stricter masking is applied without the files, so it does not need them. */
    boolean isWorthListing() {
        return readings.stream().anyMatch(reading -> reading.cause() != Cause.STRICTER_MASKING)
                || (!stored.inputs().isEmpty() && missing.isEmpty())
                || isDue();
    }

    RereadableImport describe() {
        List<String> paths = readings.stream().map(OutdatedReading::path).toList();
        List<String> names = stored.inputs().isEmpty()
                ? paths.stream().map(OutdatedFiles::findFileName).distinct().toList()
                : missing.stream().map(InputPath::name).toList();
        return new RereadableImport(id, paths, names, isDue() || stored.isRereading());
    }

    /** The name of the archive that has a content, or else its own. */
    private static String findFileName(String path) {
        return path.split("!/", 2)[0];
    }
}
