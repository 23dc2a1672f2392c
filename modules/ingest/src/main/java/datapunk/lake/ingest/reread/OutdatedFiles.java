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
import java.util.stream.Stream;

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
                        .anyMatch(reading -> reading.cause() != Cause.USER
                                && !skipped.contains(findFileName(reading.path()))
                                && !stored.dropped().contains(findFileName(reading.path())));
    }

    /** Whether files have gone while the last attempt was reading them. */
    boolean hasLostFiles() {
        return stored.hasFailed() && skipped.size() > stored.skipped().orElse(Integer.MAX_VALUE);
    }

    /** Whether the user should know of it. Stricter masking is applied without the files, so it does not need them. */
    boolean isWorthListing() {
        return isAutomatic() || readings.stream().anyMatch(reading -> reading.cause() != Cause.STRICTER_MASKING);
    }

    private boolean isAutomatic() {
        return isDue() || stored.isRereading();
    }

    RereadableImport describe() {
        List<String> paths = readings.stream().map(OutdatedReading::path).toList();
        Stream<String> gone = paths.stream()
                .map(OutdatedFiles::findFileName)
                .filter(name -> stored.inputs().isEmpty() || stored.dropped().contains(name))
                .distinct();
        List<String> awaited = missing.stream()
                .filter(input -> !input.kept())
                .map(OutdatedFiles::findImportedPath)
                .distinct()
                .toList();
        return new RereadableImport(
                id,
                paths,
                Stream.concat(missing.stream().map(InputPath::name), gone).toList(),
                awaited,
                isAutomatic());
    }

    /** The path that the user has imported: that of the file, or of the folder with which its name begins. */
    private static String findImportedPath(InputPath input) {
        String inside = input.name().substring(input.name().split("/", 2)[0].length());
        return input.path().endsWith(inside)
                ? input.path().substring(0, input.path().length() - inside.length())
                : input.path();
    }

    /** The name of the archive that has a content, or else its own. */
    private static String findFileName(String path) {
        return path.split("!/", 2)[0];
    }
}
