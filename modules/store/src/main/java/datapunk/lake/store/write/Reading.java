package datapunk.lake.store.write;

import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.StoreWriteApi.ReadSettings;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.export.ExportLayout;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What one version of a reader and of the rules understood of one content.
 *
 * @param complete whether it reached the end of the content, or of what is readable of it
 * @param partial whether the content is damaged
 * @param records number of records committed, with rejects
 * @param rejectsDue whether records that were rejected for lying in the future lie there no more
 * @param observations accepted records by kind, without those that were cut out of the kept file since
 * @param declined version of a newer reader that stated less and was not accepted
 * @param running whether an import that has not ended writes to it
 * @param without kinds that it leaves out: of a complete reading those that its content holds, else all that its import
 *     does not want
 * @param leftOut number of records of these kinds
 * @param settings the read options and masking rules that were applied
 * @param masked number of masked values, if they were counted
 * @param selectable the kinds by which its records are left out or removed
 * @param isRewritten whether the lake has taken deleted data out of its copy of the content
 * @param isFinal whether only the remaining records are left of that copy
 */
record Reading(
        UUID id,
        ReaderVersion reader,
        boolean complete,
        boolean partial,
        long records,
        long rejected,
        boolean rejectsDue,
        Map<String, Long> observations,
        Optional<ReaderVersion> declined,
        boolean running,
        Set<SelectableKind> without,
        long leftOut,
        ReadSettings settings,
        OptionalLong masked,
        Set<SelectableKind> selectable,
        boolean isRewritten,
        boolean isFinal) {

    /** Whether it is the reading of an import that leaves out these kinds: it has everything else, and none of them. */
    boolean leavesOut(Set<SelectableKind> unwanted) {
        return without.equals(
                complete
                        ? unwanted.stream()
                                .filter(kind -> selectable.contains(kind.storedKind()))
                                .collect(Collectors.toSet())
                        : unwanted);
    }

    /** Whether a reader of this version would find no more in the content than this complete reading did. */
    boolean suffices(ReaderVersion version, boolean acceptFewer) {
        if (isRewritten && declined.filter(version::equals).isEmpty()) {
            // The bytes are either the lake's copy or the user's file, which has more.
            return isFinal && version.format().equals(ExportLayout.FORMAT);
        }
        if (declined.filter(version::equals).isPresent()) {
            return !acceptFewer;
        }
        return !partial
                && !rejectsDue
                && reader.format().equals(version.format())
                && reader.reader() >= version.reader()
                && (reader.rules() >= version.rules() || rejected == 0);
    }

    /** The value of a read option. */
    String option(String name) {
        return settings.options().getOrDefault(name, FileOptions.AUTO);
    }

    /** Whether it was read with these values of the read options. */
    boolean hasOptions(Map<String, String> options) {
        return options.entrySet().stream().allMatch(e -> e.getValue().equals(option(e.getKey())));
    }

    /** Whether its records are the same as they would be under this version of the masking rules. */
    boolean isMaskedAs(int masking) {
        boolean nothingHidden = settings.masking() > ReadSettings.UNMASKED && masked.equals(OptionalLong.of(0));
        return records == 0 || settings.masking() == masking || masking == ReadSettings.UNMASKED && nothingHidden;
    }

    /** Whether this reading, which has just ended, takes the place of another one; if not, it is dropped itself. */
    boolean replaces(Reading earlier, boolean acceptFewer) {
        if (!complete) {
            return !earlier.complete() && records >= earlier.records();
        }
        return !earlier.complete()
                || !isOlderThan(earlier) && (acceptFewer || corrects(earlier) || !statesLessThan(earlier));
    }

    /** Whether the other one is known to be wrong: the user chose other read options, or its reader was faulty. */
    boolean corrects(Reading other) {
        return !other.hasOptions(settings.options())
                || absorbs(other)
                || reader.format().equals(other.reader().format())
                        && other.reader().reader() < settings.oldestCorrect();
    }

    /** Whether the other one has the media of an office file, which is now read as one document. */
    private boolean absorbs(Reading other) {
        return reader.format().equals("document")
                && records == 0
                && other.observations().keySet().equals(Set.of(ObservationKind.MEDIA.code()));
    }

    /** Whether an older version has made this reading, for instance in a process that was not updated yet. */
    private boolean isOlderThan(Reading other) {
        return reader.format().equals(other.reader().format())
                && reader.reader() < other.reader().reader();
    }

    /** Whether it has fewer observations of any kind; a file that has got a reader is no document any more. */
    boolean statesLessThan(Reading other) {
        return other.observations().entrySet().stream()
                .filter(kind -> !kind.getKey().equals(ObservationKind.DOCUMENT.code()))
                .anyMatch(kind -> observations.getOrDefault(kind.getKey(), 0L) < kind.getValue());
    }
}
