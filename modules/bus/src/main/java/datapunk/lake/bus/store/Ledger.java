package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.model.SelectableKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * The ledger of one import. For every file, read = stored + duplicate + superseded + rejected.
 *
 * @param id the import
 * @param status status of the import
 * @param sample whether it holds the bundled made-up person
 * @param started UTC milliseconds
 * @param finished UTC milliseconds, if it has ended
 * @param message a sentence for people, if there is something to say
 * @param replaces the earlier import whose files it read again
 * @param without what it leaves out, or what was removed from it since
 * @param originals size of each uploaded original that the lake keeps for it, by key
 * @param inputs the state of each file and folder that was imported by path or URL, by its path
 * @param announced names of the parts of Google Takeout that it was given, while it has not ended
 * @param files one line per content
 * @param connection the connection that fetched its files
 * @param gain empty until it has ended, and if the release that started it did not count this
 * @param automatic whether it is a re-read that the lake has started by itself
 */
public record Ledger(
        UUID id,
        Status status,
        boolean sample,
        long started,
        Optional<Long> finished,
        Optional<String> message,
        Optional<UUID> replaces,
        Set<SelectableKind> without,
        Map<String, Long> originals,
        Map<String, InputState> inputs,
        List<String> announced,
        List<FileLine> files,
        Optional<UUID> connection,
        Optional<Gain> gain,
        boolean automatic)
        implements BusMessage {

    public Ledger {
        without = Set.copyOf(without);
        originals = Map.copyOf(originals);
        inputs = Map.copyOf(inputs);
        announced = List.copyOf(announced);
        files = List.copyOf(files);
    }

    /**
     * What the lake had more of at the end of an import than at its start.
     *
     * @param stored the numbers, under the names of the SQL function {@code stored_counts}
     * @param first UTC milliseconds of the earliest point, photo or other entry in the files that added any
     * @param last those of the latest
     */
    public record Gain(Map<String, Long> stored, Optional<Long> first, Optional<Long> last) {
        public Gain {
            stored = Map.copyOf(stored);
        }
    }

    /** Status of an import or of a file. */
    public enum Status {
        QUEUED,
        RUNNING,
        /** The database is away; the import continues when it is back. */
        WAITING,
        /** A person has paused it; it continues when they want it to. */
        PAUSED,
        DONE,
        FAILED,
        CANCELLED,
        UNDONE,
        /** Another import has read the same files again and took its place. */
        REPLACED;

        /** Whether an import with this status is not over yet. */
        public boolean isUnfinished() {
            return this == QUEUED || this == RUNNING || this == WAITING || this == PAUSED;
        }
    }

    /**
     * One content and what became of its records.
     *
     * @param path as shown to people
     * @param format format of the reader that read it
     * @param counts the balance
     * @param rejects number of rejects by reason
     * @param elements the source's own elements by its own names
     * @param observations what the records stated, by kind, without what was left out
     * @param partial whether the file was damaged or truncated
     * @param bytes uncompressed size read
     * @param readAgain the import that has read the content again since; the numbers are those of the earlier reading
     * @param fewer kinds of observations of which a newer reader found fewer, so that its reading was not taken
     * @param masked number of secrets that were masked; empty if the version that read it did not count them
     * @param options the read options that its reader supports, each with its value or {@code auto}
     */
    public record FileLine(
            String path,
            String format,
            Status status,
            Counts counts,
            Map<String, Long> rejects,
            Map<String, Long> elements,
            Map<String, Long> observations,
            boolean partial,
            Optional<String> message,
            long bytes,
            Optional<UUID> readAgain,
            Map<String, Fewer> fewer,
            OptionalLong masked,
            Map<String, String> options) {
        public FileLine {
            rejects = Map.copyOf(rejects);
            elements = Map.copyOf(elements);
            observations = Map.copyOf(observations);
            fewer = Map.copyOf(fewer);
            options = Map.copyOf(options);
        }

        /** A line without masked secrets and read options. */
        public FileLine(
                String path,
                String format,
                Status status,
                Counts counts,
                Map<String, Long> rejects,
                Map<String, Long> elements,
                Map<String, Long> observations,
                boolean partial,
                Optional<String> message,
                long bytes,
                Optional<UUID> readAgain,
                Map<String, Fewer> fewer) {
            this(
                    path,
                    format,
                    status,
                    counts,
                    rejects,
                    elements,
                    observations,
                    partial,
                    message,
                    bytes,
                    readAgain,
                    fewer,
                    OptionalLong.of(0),
                    Map.of());
        }
    }

    /** The number of observations of a kind that stand, and that a newer reader found. */
    public record Fewer(long before, long after) {}

    /**
     * The balance: {@code read = stored + duplicate + superseded + rejected}.
     *
     * @param read records read
     * @param stored new observations
     * @param duplicate same key and payload as a stored observation
     * @param superseded same key as a stored observation, another payload: both are kept
     * @param rejected moved to quarantine
     */
    public record Counts(long read, long stored, long duplicate, long superseded, long rejected) {
        /** Nothing. */
        public static final Counts ZERO = new Counts(0, 0, 0, 0, 0);

        /** The sum of both. */
        public Counts plus(Counts o) {
            return new Counts(
                    read + o.read,
                    stored + o.stored,
                    duplicate + o.duplicate,
                    superseded + o.superseded,
                    rejected + o.rejected);
        }
    }
}
