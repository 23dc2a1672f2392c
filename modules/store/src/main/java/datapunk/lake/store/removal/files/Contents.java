package datapunk.lake.store.removal.files;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a file contains according to its lines in the ledger.
 *
 * @param groups number of records by group of kinds, of rejected records, and of files that were not read whole
 *     or have parts that the lake does not store
 * @param locationOnly whether it has nothing but location data, all of which is in the lake
 * @param deletedOnly whether it has nothing but records that were deleted permanently
 */
record Contents(Map<String, Long> groups, boolean locationOnly, boolean deletedOnly) {
    private static final String UNREAD = "unread";
    private static final String REJECTED = "rejected";
    private static final String SKIPPED = "skipped";
    private static final Set<String> ARCHIVES = Set.of("zip", "tgz", "tar", "gzip", "gz", "tar.gz");

    /** What a tracker records along with a position. Heart rate and the like are health data. */
    private static final Set<ObservationKind> WITH_A_POSITION = EnumSet.of(
            ObservationKind.SPEED, ObservationKind.ALTITUDE, ObservationKind.DISTANCE, ObservationKind.BATTERY);

    static Contents of(Collection<LedgerLine> lines) {
        Map<String, Long> groups = new TreeMap<>();
        boolean locationOnly = true;
        boolean deletedOnly = lines.stream()
                .allMatch(line -> line.isDeleted() || line.observations().isEmpty());
        for (LedgerLine line : lines) {
            boolean understood =
                    !line.observations().isEmpty() || line.rejected() > 0 || ARCHIVES.contains(line.format());
            if (!line.whole() || !understood) {
                groups.merge(UNREAD, 1L, Long::sum);
            } else if (line.hasSkippedParts()) {
                groups.merge(SKIPPED, 1L, Long::sum);
            }
            if (line.rejected() > 0) {
                groups.merge(REJECTED, line.rejected(), Long::sum);
            }
            for (var counted : line.observations().entrySet()) {
                var kind = ObservationKind.of(counted.getKey());
                groups.merge(kind.map(k -> KindGroup.of(k).code()).orElse(UNREAD), counted.getValue(), Long::sum);
                locationOnly &=
                        kind.filter(k -> isLocationData(k, line.format())).isPresent();
            }
        }
        return new Contents(groups, locationOnly && isAllImported(groups), deletedOnly && isAllImported(groups));
    }

    /** Those of its groups that the lake does not have. */
    Map<String, Long> notImported() {
        Map<String, Long> missing = new TreeMap<>(groups);
        missing.keySet().retainAll(Set.of(UNREAD, REJECTED, SKIPPED));
        return missing;
    }

    private static boolean isAllImported(Map<String, Long> groups) {
        return Stream.of(UNREAD, REJECTED, SKIPPED).noneMatch(groups::containsKey);
    }

    private static boolean isLocationData(ObservationKind kind, String format) {
        return switch (kind) {
            // A location profile, a region event or a trip of a location history; elsewhere settings or an album.
            case DEVICE_STATE, APP_USE, MEMORY -> format.matches("(google-timeline|owntracks|overland)-.*");
            default -> KindGroup.of(kind) == KindGroup.PLACES || WITH_A_POSITION.contains(kind);
        };
    }
}
