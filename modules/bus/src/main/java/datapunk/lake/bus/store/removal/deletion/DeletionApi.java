package datapunk.lake.bus.store.removal.deletion;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction.Delete;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Queries about deletions. A deletion itself is a correction. */
public final class DeletionApi {
    /** What a deletion would do; changes nothing. */
    public static final Call<Preview, DeletionReport> PREVIEW =
            new Call<>("store.deletion.preview", Duration.ofMinutes(2));

    /** The time zone that the user was in at a wall-clock time. */
    public static final Call<FindZone, FoundZone> FIND_ZONE = new Call<>("store.deletion.zone", Duration.ofSeconds(30));

    /** The periods that the user has deleted. */
    public static final Call<ListDeleted, DeletedPeriods> LIST =
            new Call<>("store.deletions.list", Duration.ofSeconds(30));

    private DeletionApi() {}

    /** What happens to uploaded files that contain deleted positions. */
    public enum OriginalsPolicy {
        /** Files with nothing else are removed; the others are rewritten without the deleted data. */
        AUTO,
        /** All are kept. */
        KEEP,
        /** All are removed. */
        DROP
    }

    /**
     * How to delete.
     *
     * @param zone the zone in which the user gave the times; if empty, it is found from their positions
     */
    public record Options(OriginalsPolicy originals, Optional<ZoneId> zone) {
        /** What applies unless the user chooses otherwise. */
        public static final Options DEFAULT = new Options(OriginalsPolicy.AUTO, Optional.empty());
    }

    /** Requests a preview. */
    public record Preview(Owner owner, Delete period, Options options) implements BusMessage {}

    /** Requests the time zone at a wall-clock time. */
    public record FindZone(Owner owner, LocalDateTime time) implements BusMessage {}

    /** The time zone, unless no position is known around that time. */
    public record FoundZone(Optional<ZoneId> zone) implements BusMessage {}

    /** Requests the deleted periods. */
    public record ListDeleted(Owner owner) implements BusMessage {}

    /** The deleted periods of an account. */
    public record DeletedPeriods(List<Delete> periods) implements BusMessage {
        public DeletedPeriods {
            periods = List.copyOf(periods);
        }

        /** Whether an instant, in UTC milliseconds, is deleted. */
        public boolean contain(long instant) {
            return periods.stream().anyMatch(period -> instant >= period.start() && instant < period.end());
        }
    }
}
