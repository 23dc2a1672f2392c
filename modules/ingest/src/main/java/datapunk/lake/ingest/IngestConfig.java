package datapunk.lake.ingest;

import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.job.ImportLimits;
import datapunk.lake.ingest.job.RetryPolicy;
import datapunk.lake.objects.originals.FileStores;
import java.time.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * What tests replace: limits and intervals of imports, the readers and the clock. The defaults suit small and large
 * machines, so there is no setting for them.
 *
 * @param limits how much of one import is processed at once
 * @param retryPolicy pauses between attempts while the database is away
 * @param stores originals, buckets and temporary files
 * @param freeBytes what is free on the disk of the database, {@link Long#MAX_VALUE} when unknown
 * @param pollInterval interval between two searches for imports whose process has died and for requests to cancel
 * @param readers the readers of all formats
 * @param clock tells which records lie in the future
 * @param maskSecrets whether passwords, tokens and card numbers are masked
 * @param keepOriginals whether the files of watched folders are copied by default
 * @param corrects whether this process corrects earlier imports by itself
 */
record IngestConfig(
        ImportLimits limits,
        RetryPolicy retryPolicy,
        FileStores stores,
        LongSupplier freeBytes,
        Duration pollInterval,
        FormatReaders readers,
        Clock clock,
        boolean maskSecrets,
        boolean keepOriginals,
        boolean corrects) {
    static IngestConfig standard(FileStores stores, LongSupplier freeBytes, IngestModule.Settings settings) {
        return new IngestConfig(
                ImportLimits.ofThisProcess(),
                RetryPolicy.DEFAULT,
                stores,
                freeBytes,
                Duration.ofSeconds(2),
                FormatReaders.standard(),
                Clock.systemUTC(),
                settings.maskSecrets(),
                settings.keepOriginals(),
                settings.corrects());
    }
}
