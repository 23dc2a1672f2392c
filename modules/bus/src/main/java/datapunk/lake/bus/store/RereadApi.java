package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.ReadSettings;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** Calls of {@code store} about reading files again. Only {@code ingest} uses them. */
public final class RereadApi {
    private static final Duration SHORT = Duration.ofSeconds(30);

    /** Contents that these readers may understand better than those that have read them. */
    public static final Call<ListOutdated, OutdatedReadings> LIST_OUTDATED =
            new Call<>("store.readings.outdated", SHORT);

    /** Remembers that no current reader can read these contents either. */
    public static final Call<ConfirmUnread, Done> CONFIRM_UNREAD = new Call<>("store.readings.confirm", SHORT);

    /** Notes that more files are missing than at the last attempt, so that their return leads to another one. */
    public static final Call<NoteMissing, Done> NOTE_MISSING = new Call<>("store.reread.missing", SHORT);

    /** Cancels an automatic re-read so that it is tried again. */
    public static final Call<StoreApi.ReadImport, Done> POSTPONE = new Call<>("store.reread.postpone", SHORT);

    /** Whether a re-read replaces an import by a release that left out the privacy zones and geofences of an export. */
    public static final Call<StoreApi.ReadImport, AreasLacking> LACKS_AREAS = new Call<>("store.reread.areas", SHORT);

    /** The ID under which the same files of a folder were read before. */
    public static final Call<FindFolder, FolderId> FIND_FOLDER = new Call<>("store.readings.folder", SHORT);

    /** The tables that were read as bank statements, with their read options. */
    public static final Call<ListStatements, StatementReadings> LIST_STATEMENTS =
            new Call<>("store.readings.statements", SHORT);

    /**
     * The files that an import was given, for showing the content of one. There are none if it is unknown. Fault {@code
     * file-hidden} if all records of that file are hidden.
     */
    public static final Call<ShowFile, ImportInputs> LIST_INPUTS = new Call<>("store.import.inputs", SHORT);

    private RereadApi() {}

    /** Names a file of an import by its path in the report. */
    public record ShowFile(Owner owner, UUID id, String path) implements BusMessage {}

    /** See {@link #LACKS_AREAS}. */
    public record AreasLacking(boolean value) implements BusMessage {}

    /** So many files of an import are missing. */
    public record NoteMissing(Owner owner, UUID id, int files) implements BusMessage {}

    /** Asks for the readings of an account's tables. */
    public record ListStatements(Owner owner) implements BusMessage {}

    /** These readings, the newest first. */
    public record StatementReadings(List<StatementReading> readings) implements BusMessage {
        public StatementReadings {
            readings = List.copyOf(readings);
        }
    }

    /** How one table was read. @param layout a hash of its headers, or empty if it has none */
    public record StatementReading(UUID content, String layout, Map<String, String> options) {
        public StatementReading {
            options = Map.copyOf(options);
        }
    }

    /** The files of an import. */
    public record ImportInputs(List<InputPath> inputs) implements BusMessage {
        public ImportInputs {
            inputs = List.copyOf(inputs);
        }
    }

    /**
     * Describes the files of one format in a folder that is imported by path.
     *
     * @param id their ID if they are new. Its first half depends only on their names, sizes and times.
     * @param line their path in the import report
     * @param file the full path of one file in the folder
     * @param changed when any file in the folder was last written, renamed or replaced, in UTC milliseconds
     */
    public record FindFolder(Owner owner, UUID importId, UUID id, String line, String file, long changed)
            implements BusMessage {}

    /** The earlier ID, or else the new one. */
    public record FolderId(UUID id) implements BusMessage {}

    /**
     * Asks what can be read better now.
     *
     * @param only the import that is meant; empty for all
     * @param readers the current readers
     * @param all version of all readers together, which grows with each of them
     * @param rules version of the rules by which records are rejected
     * @param masking see {@link ReadSettings#masking}
     */
    public record ListOutdated(
            Owner owner, Optional<UUID> only, List<ReaderVersion> readers, int all, int rules, int masking)
            implements BusMessage {
        public ListOutdated {
            readers = List.copyOf(readers);
        }

        /** See {@link StoreWriteApi.Attempt#versions}. */
        public String formatVersions() {
            return all + "/" + rules + "/" + masking;
        }
    }

    /**
     * What may be read better now.
     *
     * @param readings in the order of their imports
     * @param imports these imports
     * @param finished how many imports the lake has re-read by itself with these versions
     * @param unconfirmed the imports for which a newer reader has found fewer records
     */
    public record OutdatedReadings(
            List<OutdatedReading> readings, Map<UUID, OutdatedImport> imports, int finished, List<UUID> unconfirmed)
            implements BusMessage {
        public OutdatedReadings {
            readings = List.copyOf(readings);
            imports = Map.copyOf(imports);
            unconfirmed = List.copyOf(unconfirmed);
        }
    }

    /**
     * An import with outdated readings.
     *
     * @param inputs its files, without those that the user has dropped
     * @param dropped the names of those
     * @param changed the paths of the files that have other content now, or belong to another machine
     * @param ended when it ended, in UTC milliseconds; empty if it has not, or if the user has cancelled it
     * @param skipped how many files the attempt with these versions has left alone; empty if there was none
     * @param hasFailed whether that attempt has failed
     * @param isRereading whether that attempt is unfinished
     */
    public record OutdatedImport(
            List<InputPath> inputs,
            List<String> dropped,
            Set<String> changed,
            OptionalLong ended,
            OptionalInt skipped,
            boolean hasFailed,
            boolean isRereading) {
        public OutdatedImport {
            inputs = List.copyOf(inputs);
            dropped = List.copyOf(dropped);
            changed = Set.copyOf(changed);
        }
    }

    /** Why a reading is outdated. */
    public enum Cause {
        /** A reader or the rules for rejecting records have changed. */
        READER,
        /** Only the masking has, and is stricter now. */
        STRICTER_MASKING,
        /**
         * Reading it again would add what the user has to decide on: unmasked secrets, a deletion that was taken back, or
         * records that lay in the future.
         */
        USER
    }

    /**
     * A content that may be read better now.
     *
     * @param path as shown to people
     * @param head how it begins, as ISO 8859-1 text, when no reader could read it; else empty
     */
    public record OutdatedReading(UUID importId, String path, UUID reading, String head, Cause cause) {}

    /** Says that no reader can read these contents. @param all version of all readers together */
    public record ConfirmUnread(Owner owner, int all, List<UUID> readings) implements BusMessage {
        public ConfirmUnread {
            readings = List.copyOf(readings);
        }
    }
}
