package datapunk.lake.bus.ingest;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Topic;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.SelectableKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The calls and topics of the module ingest. */
public final class IngestApi {
    /**
     * Starts an import. The answer comes once the import is queued in the database. Faults {@code file-missing},
     * {@code storage-away}.
     */
    public static final Call<StartImport, ImportStarted> START =
            new Call<>("ingest.import.start", Duration.ofMinutes(2));

    /**
     * Stops a running import; what is committed stays. An import that runs in another process stops a few seconds
     * later. Faults {@code import-not-running}, {@code import-unknown}.
     */
    public static final Call<CancelImport, Done> CANCEL = new Call<>("ingest.import.cancel", Duration.ofSeconds(10));

    /**
     * Lets an import rest until somebody resumes it, also after a restart; what is committed stays. Faults {@code
     * import-not-running}, {@code import-unknown}.
     */
    public static final Call<PauseImport, Done> PAUSE = new Call<>("ingest.import.pause", Duration.ofSeconds(10));

    /** Lets a paused import go on. It does so a few seconds later. The same faults. */
    public static final Call<ResumeImport, Done> RESUME = new Call<>("ingest.import.resume", Duration.ofSeconds(10));

    /** Removes the observations that no other file supports. Faults {@code import-unknown}, {@code import-running}. */
    public static final Call<UndoImport, ImportUndone> UNDO = new Call<>("ingest.import.undo", Duration.ofMinutes(10));

    /**
     * Removes what imports state about some kinds, without the rest. What another import states too stays, unless it is
     * meant as well. Reading the files again brings it back. Faults {@code import-unknown}, {@code import-running}.
     */
    public static final Call<RemoveKinds, KindsRemoved> REMOVE_KINDS =
            new Call<>("ingest.kinds.remove", Duration.ofMinutes(10));

    /**
     * Reads the files of an import again, with the readers of today. The new import takes the place of the earlier one
     * when it has ended. Faults {@code import-unknown}, {@code import-running}, {@code originals-missing}.
     */
    public static final Call<RereadImport, ImportStarted> REREAD =
            new Call<>("ingest.import.reread", Duration.ofSeconds(30));

    /** The imports with files that the readers of today may understand better. */
    public static final Call<ListRereadable, RereadableImports> LIST_REREADABLE =
            new Call<>("ingest.imports.rereadable", Duration.ofSeconds(30));

    /**
     * Fails with {@code data-being-corrected} while an account holds something that today's rules mask or delete.
     * Whatever passes records to others asks first.
     */
    public static final Call<RequireCorrected, Done> REQUIRE_CORRECTED =
            new Call<>("ingest.account.corrected", Duration.ofSeconds(30));

    /** Says that somebody is using the lake, so that an automatic re-read waits. */
    public static final Call<Done, Done> NOTE_USE = new Call<>("ingest.use.note", Duration.ofSeconds(10));

    /** Finds the secrets in texts that are about to be displayed. Finds none if masking is turned off. */
    public static final Call<FindSecrets, FoundSecrets> FIND_SECRETS =
            new Call<>("ingest.secrets.find", Duration.ofSeconds(30));

    /** Masks texts that are about to be stored, unless masking is off. */
    public static final Call<FindSecrets, MaskedTexts> MASK = new Call<>("ingest.secrets.mask", Duration.ofMinutes(1));

    /** Masks the user's own notes like imported ones, for a reader who is not the user. */
    public static final Call<FindSecrets, MaskedTexts> MASK_NOTES =
            new Call<>("ingest.notes.mask", Duration.ofSeconds(30));

    /** Progress of running imports, at most five times a second for each. */
    public static final Topic<ImportProgress> PROGRESSED = new Topic<>("ingest.import.progressed");

    /** An import has ended, whatever its status. */
    public static final Topic<ImportFinished> FINISHED = new Topic<>("ingest.import.finished");

    /** Uploaded originals of an account have been deleted. */
    public static final Topic<OriginalsDeleted> ORIGINALS_DELETED = new Topic<>("ingest.originals.deleted");

    /** Rewrites the kept files of an account that contain deleted data and are due, and deletes the released ones. */
    public static final Call<RewriteFiles, FilesRewritten> REWRITE =
            new Call<>("ingest.files.rewrite", Duration.ofDays(2));

    /** Tells this process's imports of a deleted account to stop, without waiting for them. */
    public static final Call<PurgeApi.ForAccount, PurgeApi.Remains> PURGE =
            new Call<>("ingest.account.purge", Duration.ofSeconds(10));

    private IngestApi() {}

    /** Whose originals have been deleted. */
    public record OriginalsDeleted(Owner owner) implements BusMessage {}

    /** Asks to rewrite the files of an account. */
    public record RewriteFiles(Owner owner) implements BusMessage {}

    /** Whether any file was handled, and whether others wait for their turn. */
    public record FilesRewritten(boolean any, boolean hasWaiting) implements BusMessage {}

    /**
     * Asks for an import.
     *
     * @param files files and folders on this machine, with the name to show for each
     * @param sample whether they are the bundled sample
     * @param keep whether uploaded originals stay after the import, so that they can be read again
     * @param without kinds that the import leaves out
     * @param options how the files are to be read; fault {@code option-invalid}
     * @param connection the connection that fetched the files
     */
    public record StartImport(
            Owner owner,
            List<InputPath> files,
            boolean sample,
            boolean keep,
            Set<SelectableKind> without,
            FileOptions options,
            Optional<UUID> connection)
            implements BusMessage {
        public StartImport {
            files = List.copyOf(files);
            without = Set.copyOf(without);
        }

        /** An import of files that no connection fetched. */
        public StartImport(
                Owner owner,
                List<InputPath> files,
                boolean sample,
                boolean keep,
                Set<SelectableKind> without,
                FileOptions options) {
            this(owner, files, sample, keep, without, options, Optional.empty());
        }

        /** An import without read options. */
        public StartImport(
                Owner owner, List<InputPath> files, boolean sample, boolean keep, Set<SelectableKind> without) {
            this(owner, files, sample, keep, without, FileOptions.NONE);
        }

        /** An import that leaves nothing out. */
        public StartImport(Owner owner, List<InputPath> files, boolean sample, boolean keep) {
            this(owner, files, sample, keep, Set.of());
        }
    }

    /**
     * A file or folder.
     *
     * @param path on this machine, or the URL of an object or a prefix in a bucket
     * @param name name to show to the person
     * @param uploaded whether it is an uploaded original, {@code …/ACCOUNT/SHA-256}, which the lake keeps and deletes
     * @param bytes size of an uploaded original; otherwise -1
     */
    public record InputPath(String path, String name, boolean uploaded, long bytes) {
        /** A file or folder of this machine. */
        public InputPath(Path path, String name, boolean uploaded) {
            this(path.toString(), name, uploaded, -1);
        }
    }

    /** The import was started. */
    public record ImportStarted(UUID id) implements BusMessage {}

    /** Asks to cancel an import. */
    public record CancelImport(Owner owner, UUID id) implements BusMessage {}

    /** Asks to pause an import. */
    public record PauseImport(Owner owner, UUID id) implements BusMessage {}

    /** Asks to let a paused import go on. */
    public record ResumeImport(Owner owner, UUID id) implements BusMessage {}

    /** Asks to undo an import. */
    public record UndoImport(Owner owner, UUID id) implements BusMessage {}

    /**
     * Asks to read the files of an import again.
     *
     * @param acceptFewer whether a reading may take the place of an earlier one that states more
     * @param with kinds that were left out, or removed later, and are to be read now
     * @param options read options that change; fault {@code option-invalid}
     */
    public record RereadImport(Owner owner, UUID id, boolean acceptFewer, Set<SelectableKind> with, FileOptions options)
            implements BusMessage {
        public RereadImport {
            with = Set.copyOf(with);
        }

        /** A reread that keeps the read options of each file. */
        public RereadImport(Owner owner, UUID id, boolean acceptFewer, Set<SelectableKind> with) {
            this(owner, id, acceptFewer, with, FileOptions.NONE);
        }
    }

    /** Asks to remove kinds from one import, or from all. */
    public record RemoveKinds(Owner owner, Optional<UUID> id, Set<SelectableKind> kinds) implements BusMessage {
        public RemoveKinds {
            kinds = Set.copyOf(kinds);
        }
    }

    /**
     * Kinds were removed.
     *
     * @param removed number of observations that no file supports any more
     * @param imports the imports that had such observations
     */
    public record KindsRemoved(long removed, List<UUID> imports) implements BusMessage {
        public KindsRemoved {
            imports = List.copyOf(imports);
        }
    }

    /** Asks what can be read better now. */
    public record ListRereadable(Owner owner) implements BusMessage {}

    /** Asks whether an account's records may be passed on. */
    public record RequireCorrected(Owner owner) implements BusMessage {}

    /**
     * The imports with files that can be read better now.
     *
     * @param finished how many imports this version has re-read by itself
     * @param unconfirmed the imports for which a newer reader has found fewer records
     * @param keysWait see {@link #REQUIRE_CORRECTED}
     */
    public record RereadableImports(
            List<RereadableImport> imports, int finished, List<UUID> unconfirmed, boolean keysWait)
            implements BusMessage {
        public RereadableImports {
            imports = List.copyOf(imports);
            unconfirmed = List.copyOf(unconfirmed);
        }
    }

    /**
     * An import with files that can be read better now.
     *
     * @param paths these files, as shown to people
     * @param missing names of those of its files that are not where they were
     * @param awaited the imported paths at which some of these may return
     * @param automatic whether the lake is re-reading it by itself, or is going to
     */
    public record RereadableImport(
            UUID id, List<String> paths, List<String> missing, List<String> awaited, boolean automatic) {
        public RereadableImport {
            paths = List.copyOf(paths);
            missing = List.copyOf(missing);
            awaited = List.copyOf(awaited);
        }

        /** Whether all of its files are where they were. */
        @JsonField
        public boolean available() {
            return missing.isEmpty();
        }
    }

    /** An import was undone. @param removed number of observations that no file supports any more */
    public record ImportUndone(UUID id, long removed) implements BusMessage {}

    /**
     * Progress of an import.
     *
     * @param file path being read
     * @param bytes bytes of the given files read so far
     * @param totalBytes bytes of all given files
     * @param records records read so far
     * @param recordsPerSecond current speed
     * @param etaSeconds estimated seconds until the end, -1 when unknown
     * @param stages records that have passed each stage
     * @param counts what became of the records committed so far
     * @param waitingFor what it waits for while its status is waiting, such as "the database"
     * @param automatic whether it is a re-read that the lake has started by itself
     */
    public record ImportProgress(
            @JsonField(hidden = true) Owner owner,
            UUID id,
            Ledger.Status status,
            String file,
            long bytes,
            long totalBytes,
            long records,
            double recordsPerSecond,
            double etaSeconds,
            StageCounts stages,
            @JsonField(inline = true) Ledger.Counts counts,
            Optional<String> waitingFor,
            @JsonField(omitEmpty = true) Optional<UUID> connection,
            boolean automatic)
            implements BusMessage {}

    /** Records that have passed each stage. */
    public record StageCounts(
            long read, long validate, long transform, long enrich, long cache, long persist, long index) {}

    /** Requests the secrets in some texts. */
    public record FindSecrets(List<TitledText> texts) implements BusMessage {
        public FindSecrets {
            texts = List.copyOf(texts);
        }
    }

    /** A text and its title, which may be empty. A single word under the title "Wifi password" is a secret. */
    public record TitledText(String title, String text) {}

    /** The secrets of each text. They are in no order and may overlap. */
    public record FoundSecrets(List<List<TextRange>> ranges) implements BusMessage {
        public FoundSecrets {
            ranges = List.copyOf(ranges);
        }
    }

    /** Texts without secrets, and the version of the rules, which is 0 if masking is off. */
    public record MaskedTexts(List<String> texts, int version) implements BusMessage {}

    /** A part of a text in UTF-16 code units; {@code to} is exclusive. */
    public record TextRange(int from, int to) {}

    /** An import has ended. */
    public record ImportFinished(Owner owner, Ledger ledger) implements BusMessage {}
}
