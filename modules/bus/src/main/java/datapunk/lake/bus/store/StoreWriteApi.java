package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Owner;
import datapunk.lake.model.SelectableKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Calls of {@code store} that only {@code ingest} uses. Every answer means that the change is committed. */
public final class StoreWriteApi {
    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(10);

    /**
     * Creates an import, claimed by the process that asks. The answer has its files: for one that reads again, those of
     * the earlier import. Faults {@code import-unknown}, {@code import-running}, {@code originals-missing}.
     */
    public static final Call<OpenImport, OpenImport> OPEN_IMPORT = new Call<>("store.import.open", SHORT);

    /** The imports that have not ended, oldest first, with the claims of this process. */
    public static final Call<ListUnfinished, UnfinishedImports> LIST_UNFINISHED =
            new Call<>("store.imports.resume", SHORT);

    /** Claims an import that no living process holds. */
    public static final Call<ClaimImport, ImportClaim> CLAIM_IMPORT = new Call<>("store.import.claim", SHORT);

    /**
     * Records a request to cancel an import, for the process that runs it. Faults {@code import-unknown},
     * {@code import-not-running}.
     */
    public static final Call<RequestCancel, Done> CANCEL_IMPORT = new Call<>("store.import.cancel", SHORT);

    /**
     * Records whether a person has paused an import, for the process that runs it. Faults {@code import-unknown},
     * {@code import-not-running}.
     */
    public static final Call<RequestPause, Done> PAUSE_IMPORT = new Call<>("store.import.pause", SHORT);

    /** Records which file an import reads in its last attempt, so that a crash can be traced to it. */
    public static final Call<CurrentFile, Done> NOTE_FILE = new Call<>("store.import.note", SHORT);

    /**
     * Begins one content in an import's ledger, or continues it. Like all writes to an import, it fails with
     * {@link #CLAIM_LOST} when another process has claimed the import.
     */
    public static final Call<OpenFile, FileState> OPEN_FILE = new Call<>("store.file.open", SHORT);

    /** Commits a chunk of one content: observations, support, quarantine, ledger and checkpoint together. */
    public static final Call<Append, Appended> APPEND = new Call<>("store.observations.append", LONG);

    /** Answered when an import may go on: at once, unless somebody asks. Then it has to rest for a moment. */
    public static final Call<Rest, Rested> REST = new Call<>("store.import.rest", SHORT);

    /** Ends an import. */
    public static final Call<CloseImport, Ledger> CLOSE_IMPORT = new Call<>("store.import.close", LONG);

    /** Updates the index with what was committed. */
    public static final Call<UpdateIndex, Done> UPDATE_INDEX = new Call<>("store.index.update", LONG);

    /** Undoes an import: removes every observation that no other file supports. */
    public static final Call<Undo, Undone> UNDO = new Call<>("store.import.undo", LONG);

    /** Removes what imports state about some kinds. Faults {@code import-unknown}, {@code import-running}. */
    public static final Call<RemoveKinds, KindsRemoved> REMOVE_KINDS = new Call<>("store.kinds.remove", LONG);

    /** Counts what {@link #REMOVE_KINDS} would remove. */
    public static final Call<RemoveKinds, KindsCounted> COUNT_KINDS = new Call<>("store.kinds.count", LONG);

    /** Reason of records that an import leaves out, because the person wants nothing of their kind. */
    public static final String LEFT_OUT = "left-out-by-you";

    /** Fault code of a write to an import that another process has claimed. */
    public static final String CLAIM_LOST = "import-elsewhere";

    private StoreWriteApi() {}

    /** Asks whether an import may go on. */
    public record Rest() implements BusMessage {}

    /** An import may go on. If it is throttled, it has to wait for the next response before its next step. */
    public record Rested(boolean isThrottled) implements BusMessage {}

    /**
     * A file that a person handed in.
     *
     * @param path on this machine, or the URL of an object in a bucket
     * @param name as the person knows it
     * @param kept whether it is an uploaded original, {@code …/ACCOUNT/SHA-256}, which the lake keeps and deletes
     * @param bytes size of an original or an object, else -1 @param modified of an object or a copied file, UTC milliseconds, else 0
     * @param from the path or URL from which the lake has copied an original, else empty
     * @param identity the SHA-256 that an original had before it was rewritten without deleted data, else empty
     */
    public record InputPath(
            String path, String name, boolean kept, long bytes, long modified, String from, String identity) {
        /** A file that the lake has not copied. */
        public InputPath(String path, String name, boolean kept, long bytes, long modified) {
            this(path, name, kept, bytes, modified, "", "");
        }

        /** A file of unknown size. */
        public InputPath(String path, String name, boolean kept) {
            this(path, name, kept, -1, 0);
        }
    }

    /**
     * Asks to create an import.
     *
     * @param keep whether uploaded originals stay when the import has ended
     * @param without kinds that it leaves out; one that reads again leaves out what the earlier import did
     * @param reread set when the files of an earlier import are read again
     * @param options how the user wants the files read
     * @param connection the connection that fetched the files; a reread inherits it
     */
    public record OpenImport(
            Owner owner,
            UUID id,
            boolean sample,
            List<InputPath> inputs,
            boolean keep,
            Set<SelectableKind> without,
            Optional<Reread> reread,
            FileOptions options,
            Optional<UUID> connection)
            implements BusMessage {
        public OpenImport {
            inputs = List.copyOf(inputs);
            without = Set.copyOf(without);
        }

        /** Whether it is a re-read that the lake has started by itself. */
        public boolean isAutomatic() {
            return reread.flatMap(Reread::automatic).isPresent();
        }

        /** An import that names no connection. */
        public OpenImport(
                Owner owner,
                UUID id,
                boolean sample,
                List<InputPath> inputs,
                boolean keep,
                Set<SelectableKind> without,
                Optional<Reread> reread,
                FileOptions options) {
            this(owner, id, sample, inputs, keep, without, reread, options, Optional.empty());
        }

        /** An import of new files that leaves nothing out. */
        public OpenImport(Owner owner, UUID id, boolean sample, List<InputPath> inputs, boolean keep) {
            this(owner, id, sample, inputs, keep, Set.of(), Optional.empty(), FileOptions.NONE);
        }
    }

    /** Asks for the imports that have not ended. */
    public record ListUnfinished() implements BusMessage {}

    /**
     * The imports that have not ended.
     *
     * @param unindexed owners without a running import whose last changes are not in the index, because a process died
     *     before that
     */
    public record UnfinishedImports(List<UnfinishedImport> imports, List<Owner> unindexed) implements BusMessage {
        public UnfinishedImports {
            imports = List.copyOf(imports);
            unindexed = List.copyOf(unindexed);
        }
    }

    /**
     * An import that has not ended.
     *
     * @param term term of this process's claim, 0 when it has none
     * @param sameDataFolder whether it was started at this data folder, so that its files should be within reach
     * @param cancelled whether somebody asked to cancel it
     * @param paused whether it waits until somebody resumes it
     * @param starts how often it was taken up without getting further
     * @param currentFile see {@link #NOTE_FILE}
     */
    public record UnfinishedImport(
            OpenImport request,
            long term,
            boolean sameDataFolder,
            boolean cancelled,
            boolean paused,
            int starts,
            Optional<String> currentFile) {}

    /** The file that an import begins to read; empty when it has read all. */
    public record CurrentFile(Owner owner, UUID id, String name) implements BusMessage {}

    /** Asks to claim an import. */
    public record ClaimImport(Owner owner, UUID id) implements BusMessage {}

    /**
     * The claim of this process.
     *
     * @param term grows each time a process claims the import, the first is 1; 0 when another process holds it or it
     *     has ended
     * @param starts how often it was taken up since it last got further; 1 when it did get further
     */
    public record ImportClaim(long term, int starts) implements BusMessage {
        /** No claim. */
        public static final ImportClaim NONE = new ImportClaim(0, 0);
    }

    /** Asks to cancel an import. */
    public record RequestCancel(Owner owner, UUID id) implements BusMessage {}

    /** Asks to pause an import, or to let it go on. */
    public record RequestPause(Owner owner, UUID id, boolean paused) implements BusMessage {}

    /**
     * Reading the files of an import again.
     *
     * @param replaced the earlier import, whose place the new one takes
     * @param acceptFewer whether a reading may take the place of one that states more
     * @param with kinds that the earlier import left out and this one does not
     * @param automatic set if the lake starts it by itself
     */
    public record Reread(UUID replaced, boolean acceptFewer, Set<SelectableKind> with, Optional<Attempt> automatic) {
        public Reread {
            with = Set.copyOf(with);
        }
    }

    /**
     * A re-read that the lake starts by itself. It makes one for each import, and another only for other versions or
     * when files have returned.
     *
     * @param versions names the versions of the readers and of the rules
     * @param skipped the names of the files that it leaves alone; empty for one that is resumed
     */
    public record Attempt(String versions, Set<String> skipped) {
        public Attempt {
            skipped = Set.copyOf(skipped);
        }
    }

    /**
     * How far a content was read.
     *
     * @param checkpoint number of records, with rejects, that are committed already: skip them
     * @param alreadyStored whether nothing can be learned by reading it, because the lake holds what this or a newer
     *     reader understands of these bytes; the ledger is already written then
     * @param replaced whether the import was interrupted while it read another content at this position, so that the
     *     file must have been replaced since
     * @param entries for an archive that needs not be opened again: how many positions in the ledger its entries take,
     *     which are written already; otherwise {@link #NOT_WRITTEN}
     * @param options the read options to apply
     */
    public record FileState(
            long checkpoint, boolean alreadyStored, boolean replaced, int entries, Map<String, String> options)
            implements BusMessage {
        /** The entries of the archive have to be read. */
        public static final int NOT_WRITTEN = -1;

        public FileState {
            options = Map.copyOf(options);
        }

        /** The state of a content that is no archive, or of one whose entries have to be read. */
        public FileState(long checkpoint, boolean alreadyStored, boolean replaced) {
            this(checkpoint, alreadyStored, replaced, NOT_WRITTEN, Map.of());
        }
    }

    /**
     * The read options that the user gave with an import. A file keeps them for later imports and rereads.
     *
     * @param values by name ({@code zone}, {@code dateOrder}, {@code encoding}); {@link #AUTO} resets an option
     * @param path the only line of the ledger to which they apply; empty for all
     */
    public record FileOptions(Map<String, String> values, Optional<String> path) {
        /** The value that lets the reader decide. */
        public static final String AUTO = "auto";

        /** No options. */
        public static final FileOptions NONE = new FileOptions(Map.of(), Optional.empty());

        public FileOptions {
            values = Map.copyOf(values);
        }

        /** Returns the values that are meant for a file. */
        public Map<String, String> findValues(String file) {
            return path.map(file::equals).orElse(true) ? values : Map.of();
        }
    }

    /**
     * What determines a reading besides the bytes and the reader's version.
     *
     * @param options one entry for each read option that the reader supports; an empty value keeps that of the content's
     *     earlier reading
     * @param masking version of the rules for masking secrets, or {@link #UNMASKED}
     * @param oldestCorrect readings by older versions of the reader are replaced even if they have more records
     * @param anew whether no earlier reading is enough, because other readers may have taken some of the content's files
     */
    public record ReadSettings(Map<String, String> options, int masking, int oldestCorrect, boolean anew) {
        /** Secrets are not masked. */
        public static final int UNMASKED = 0;

        /** No options and no masking. */
        public static final ReadSettings NONE = new ReadSettings(Map.of(), UNMASKED, 1, false);

        public ReadSettings {
            options = Map.copyOf(options);
        }
    }

    /**
     * Asks to begin a content, or to continue it.
     *
     * @param ordinal its position in the import's ledger, the same when the import is resumed, or {@link #ANY_ORDINAL}
     * @param file id made from the bytes: first 16 bytes of SHA-256 of the outer file's SHA-256 and the entry's path
     * @param path as shown to people
     * @param reader what is going to read it
     * @param bytes size if known, else -1
     * @param head the first bytes of a content that no reader can read, as ISO 8859-1 text; else empty
     * @param settings how it is going to be read
     */
    public record OpenFile(
            Owner owner,
            UUID id,
            int ordinal,
            UUID file,
            String path,
            ReaderVersion reader,
            long bytes,
            String head,
            ReadSettings settings)
            implements BusMessage {
        /** The position at which this content already is, or else the next free one. */
        public static final int ANY_ORDINAL = -1;

        /** A content that is read without options. */
        public OpenFile(
                Owner owner,
                UUID id,
                int ordinal,
                UUID file,
                String path,
                ReaderVersion reader,
                long bytes,
                String head) {
            this(owner, id, ordinal, file, path, reader, bytes, head, ReadSettings.NONE);
        }

        /** The same question at another position. */
        public OpenFile at(int position) {
            return new OpenFile(owner, id, position, file, path, reader, bytes, head, settings);
        }
    }

    /**
     * What reads a content. A content that an older version has read can be read better.
     *
     * @param format format of the reader, or of an archive, or {@code unknown}
     * @param reader version of the reader; for an archive minus the version of all readers together
     * @param rules version of the rules by which records are rejected
     */
    public record ReaderVersion(String format, int reader, int rules) {
        /** Whether it is an archive, which has no records of its own. */
        public boolean isArchive() {
            return reader < 0;
        }
    }

    /**
     * A chunk: records of one content that are committed together.
     *
     * @param observations what the records state
     * @param rejects rejected records
     * @param from ordinal of the first record
     * @param to ordinal after the last record: the checkpoint after the commit
     * @param localities localities of the level-16 cells of the fixes
     * @param devices tag of each device among the fixes, as the source writes it, by device id
     * @param end set when the content was read to its end
     */
    public record Append(
            Owner owner,
            UUID id,
            UUID file,
            Observations observations,
            List<RejectedRecord> rejects,
            long from,
            long to,
            Map<Long, Locality> localities,
            Map<Long, String> devices,
            Optional<FileEnd> end)
            implements BusMessage {
        public Append {
            rejects = List.copyOf(rejects);
            localities = Map.copyOf(localities);
            devices = Map.copyOf(devices);
        }

        /** Number of records, including rejects. */
        public long records() {
            return to - from;
        }
    }

    /** A rejected record. @param ordinal its position among the records of the content @param position byte offset */
    public record RejectedRecord(long ordinal, String reason, String field, long position, String fragment) {}

    /**
     * How a content ended.
     *
     * @param elements the source's own elements by its own names
     * @param observations what its records stated, by kind
     * @param message a sentence when it is damaged or unreadable, or when its reader made assumptions
     * @param masked number of secrets that were masked
     * @param exported when it was written, in UTC milliseconds, or 0 if it does not say
     */
    public record FileEnd(
            Ledger.Status status,
            boolean partial,
            Optional<String> message,
            long bytes,
            Map<String, Long> elements,
            Map<String, Long> observations,
            long masked,
            long exported) {
        /** The end of a content in which nothing was masked. */
        public FileEnd(
                Ledger.Status status,
                boolean partial,
                Optional<String> message,
                long bytes,
                Map<String, Long> elements,
                Map<String, Long> observations) {
            this(status, partial, message, bytes, elements, observations, 0, 0);
        }

        public FileEnd {
            elements = Map.copyOf(elements);
            observations = Map.copyOf(observations);
        }
    }

    /** The result of a chunk. @param change what changed for readers, if anything */
    public record Appended(Ledger.Counts counts, Optional<Change> change) implements BusMessage {}

    /** Asks to end an import. */
    public record CloseImport(Owner owner, UUID id, Ledger.Status status, Optional<String> message)
            implements BusMessage {}

    /**
     * Asks to update the index, and what else is derived.
     *
     * @param ended whether everything was committed for now, so that stays and moves can be worked out too
     */
    public record UpdateIndex(Owner owner, boolean ended) implements BusMessage {}

    /** Asks to undo an import. */
    public record Undo(Owner owner, UUID id) implements BusMessage {}

    /** The result of an undo. @param removed number of removed observations */
    public record Undone(long removed) implements BusMessage {}

    /** Asks to remove kinds from one import, or from all that have ended. */
    public record RemoveKinds(Owner owner, Optional<UUID> id, Set<SelectableKind> kinds) implements BusMessage {
        public RemoveKinds {
            kinds = Set.copyOf(kinds);
        }
    }

    /** Kinds were removed. @param removed number of observations @param imports the imports that had them */
    public record KindsRemoved(long removed, List<UUID> imports) implements BusMessage {
        public KindsRemoved {
            imports = List.copyOf(imports);
        }
    }

    /**
     * What the removal of some kinds would take.
     *
     * @param records numbers by {@link SelectableKind#code}
     * @param placeFiles the first paths of the documents that go with places
     * @param quarantined the number of quarantined messages that are cleared
     * @param keptStatements the documents that stay when money goes
     */
    public record KindsCounted(
            Map<String, Long> records, List<String> placeFiles, int quarantined, KeptStatements keptStatements)
            implements BusMessage {}
}
