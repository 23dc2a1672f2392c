package datapunk.lake.ingest.job;

import datapunk.lake.bus.Bus;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.crash.CrashJournal;
import datapunk.lake.ingest.pipeline.Pipeline;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.ingest.validate.Validator;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * What all imports share.
 *
 * @param walkFunction reads files and the archives in them
 * @param readers the readers of all formats
 * @param maskSecrets whether the pipeline masks secrets
 * @param validator validates the skipped records that are counted again when an import is resumed
 * @param source where the files of imports come from
 * @param freeBytes what is free on the disk of the database, {@link Long#MAX_VALUE} when unknown
 * @param lull tells automatic re-reads when to go on
 */
public record ImportContext(
        Bus bus,
        Pipeline pipeline,
        WalkFunction walkFunction,
        FormatReaders readers,
        boolean maskSecrets,
        Validator validator,
        ImportLimits limits,
        RetryPolicy retryPolicy,
        InputSource source,
        LongSupplier freeBytes,
        Lull lull) {

    /** What was being read when a process of this data folder died. */
    CrashJournal crashes() {
        return CrashJournal.in(temporaryFiles());
    }

    /** Folder for temporary files, which is private and may be missing. */
    Path temporaryFiles() {
        return source.stores().temporary();
    }
}
