package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private RereadApi() {}

    /**
     * Reading the files of an import again.
     *
     * @param replaced the earlier import, whose place the new one takes
     * @param acceptFewer whether a reading may take the place of one that states more
     * @param with kinds that the earlier import left out and this one does not
     */
    public record Reread(UUID replaced, boolean acceptFewer, Set<ObservationKind> with) {
        public Reread {
            with = Set.copyOf(with);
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
    }

    /**
     * What determines a reading besides the bytes and the reader's version.
     *
     * @param options one entry for each read option that the reader supports; an empty value keeps that of the content's
     *     earlier reading
     * @param masking version of the rules for masking secrets, or {@link #UNMASKED}
     * @param oldestCorrect readings by older versions of the reader are replaced even if they have more records
     */
    public record ReadSettings(Map<String, String> options, int masking, int oldestCorrect) {
        /** Secrets are not masked. */
        public static final int UNMASKED = 0;

        /** No options and no masking. */
        public static final ReadSettings NONE = new ReadSettings(Map.of(), UNMASKED, 1);

        public ReadSettings {
            options = Map.copyOf(options);
        }
    }

    /**
     * Asks what can be read better now.
     *
     * @param readers the current readers
     * @param all version of all readers together, which grows with each of them
     * @param rules version of the rules by which records are rejected
     * @param masking see {@link ReadSettings#masking}
     */
    public record ListOutdated(Owner owner, List<ReaderVersion> readers, int all, int rules, int masking)
            implements BusMessage {
        public ListOutdated {
            readers = List.copyOf(readers);
        }
    }

    /**
     * What may be read better now.
     *
     * @param readings in the order of their imports
     * @param inputs the files of these imports
     */
    public record OutdatedReadings(List<OutdatedReading> readings, Map<UUID, List<InputPath>> inputs)
            implements BusMessage {
        public OutdatedReadings {
            readings = List.copyOf(readings);
            inputs = Map.copyOf(inputs);
        }
    }

    /**
     * A content that may be read better now.
     *
     * @param path as shown to people
     * @param head how it begins, as ISO 8859-1 text, when no reader could read it; else empty
     */
    public record OutdatedReading(UUID importId, String path, UUID reading, String head) {}

    /** Says that no reader can read these contents. @param all version of all readers together */
    public record ConfirmUnread(Owner owner, int all, List<UUID> readings) implements BusMessage {
        public ConfirmUnread {
            readings = List.copyOf(readings);
        }
    }
}
