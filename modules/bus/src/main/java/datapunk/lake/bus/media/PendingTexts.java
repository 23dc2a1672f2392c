package datapunk.lake.bus.media;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.model.ObservationKind;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The texts that an account is still to get, as estimated numbers of files by the kind of their items. A file that
 * cannot be read, or is unavailable, is not among them.
 *
 * @param extracting documents and attachments that have not been read yet
 * @param recognising scans and screenshots that wait for text recognition, while that is on
 * @param hasStopped whether the work on them has failed, and is waiting for its next attempt
 */
public record PendingTexts(
        Map<ObservationKind, Long> extracting, Map<ObservationKind, Long> recognising, boolean hasStopped)
        implements BusMessage {
    /** All texts are there. */
    public static final PendingTexts NONE = new PendingTexts(Map.of(), Map.of(), false);

    /** Whether any belongs to an item of this kind. */
    public boolean has(ObservationKind kind) {
        return extracting.containsKey(kind) || recognising.containsKey(kind);
    }

    /** Returns the number of all files. */
    public long count() {
        return Stream.concat(extracting.values().stream(), recognising.values().stream())
                .mapToLong(files -> files)
                .sum();
    }
}
