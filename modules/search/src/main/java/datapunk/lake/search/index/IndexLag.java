package datapunk.lake.search.index;

import datapunk.lake.bus.media.PendingTexts;
import datapunk.lake.model.ObservationKind;
import java.util.Map;

/**
 * What a snapshot lacks. The methods take and return masks of {@link Kinds}.
 *
 * @param isBehind whether some committed changes are not indexed
 */
public record IndexLag(boolean isBehind, PendingTexts texts) {
    /** Finds the kinds of which records are missing, or texts if they are among {@code withTexts}. */
    public long findIncompleteKinds(long withTexts) {
        return isBehind ? Kinds.ALL : withTexts & (toMask(texts.extracting()) | toMask(texts.recognising()));
    }

    /** Whether files of these kinds have not been read yet. */
    public boolean isExtracting(long kinds) {
        return (kinds & toMask(texts.extracting())) != 0;
    }

    /** Whether scans of these kinds wait for text recognition. */
    public boolean isRecognising(long kinds) {
        return (kinds & toMask(texts.recognising())) != 0;
    }

    private static long toMask(Map<ObservationKind, Long> files) {
        return files.keySet().stream().mapToLong(kind -> Kinds.of(kind.code())).reduce(0, (a, b) -> a | b);
    }
}
