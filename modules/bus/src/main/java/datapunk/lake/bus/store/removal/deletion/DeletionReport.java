package datapunk.lake.bus.store.removal.deletion;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.kind.RecordCounts;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a deletion did, or would do.
 *
 * @param zone the zone that the user was in, if it is known
 * @param observations deleted records, counted once for each file that reported them
 * @param removed distinct deleted records, by kind
 * @param redacted records that stay but lose their position, by kind
 * @param placeFiles the first paths of the files of location sources that are deleted whole
 * @param files the imported files that contain positions of the period
 */
public record DeletionReport(
        @JsonField(hidden = true) Delete period,
        Optional<ZoneId> zone,
        long observations,
        Map<String, Long> removed,
        Map<String, Long> redacted,
        List<String> placeFiles,
        List<AffectedFile> files)
        implements BusMessage {
    public DeletionReport {
        removed = Map.copyOf(removed);
        redacted = Map.copyOf(redacted);
        placeFiles = List.copyOf(placeFiles);
        files = List.copyOf(files);
    }

    /** The names of the uploaded files that are removed. */
    @JsonField
    public List<String> originals() {
        return files.stream()
                .filter(file -> file.action() == Action.REMOVE)
                .map(file -> file.name().substring(file.name().lastIndexOf('/') + 1))
                .distinct()
                .toList();
    }

    /** The deleted records by noun. */
    @JsonField
    Map<String, Long> removedCounts() {
        return RecordCounts.ofRemoval(removed, Set.of(ObservationKind.PLACE)).toCodes();
    }

    /** The records that lose their position, by noun. */
    @JsonField
    Map<String, Long> redactedCounts() {
        return RecordCounts.ofRemoval(redacted, Set.of(ObservationKind.MEDIA)).toCodes();
    }

    /** What happens to a file. */
    public enum Action {
        /** The uploaded file is removed. */
        REMOVE,
        /** The uploaded file, or each affected file of an uploaded folder, is rewritten without the deleted data. */
        REWRITE,
        /** The uploaded file is kept and still contains the positions. */
        KEEP,
        /** Some files of this uploaded folder contain the positions. It is not known which, so all are kept. */
        KEEP_FOLDER,
        /** The file is on the user's own disk, where the lake changes nothing. */
        EXTERNAL
    }

    /**
     * A file that contains deleted positions.
     *
     * @param contents number of records by group of kinds; {@code unread} counts files in it that were not read whole,
     *     {@code skipped} those with parts that the lake does not store, and {@code rejected} its rejected records
     * @param locationOnly whether it has nothing but location data, all of which the lake has read
     * @param converted the paths of the parts that a rewrite replaces by their remaining records
     * @param losses what the lake has not imported of these parts, as in {@code contents}
     * @param copiedFrom the user's own file, if this is the lake's copy of it; the lake never changes that one
     */
    public record AffectedFile(
            String name,
            long bytes,
            Map<String, Long> contents,
            boolean locationOnly,
            @JsonField(hyphens = true) Action action,
            List<String> converted,
            Map<String, Long> losses,
            Optional<String> copiedFrom) {
        public AffectedFile {
            converted = List.copyOf(converted);
            losses = Map.copyOf(losses);
            contents = Map.copyOf(contents);
        }
    }

    /** Gives the period as two timestamps. */
    @JsonField(inline = true, time = true)
    Map<String, Long> describePeriod() {
        return Map.of("start", period.start(), "end", period.end());
    }
}
