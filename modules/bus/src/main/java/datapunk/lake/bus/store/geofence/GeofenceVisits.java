package datapunk.lake.bus.store.geofence;

import datapunk.lake.bus.BusMessage;
import java.util.List;
import java.util.OptionalLong;

/**
 * The visits to a geofence. Times are UTC milliseconds.
 *
 * @param count the number of all visits
 * @param first the start of the first visit
 * @param last the end of the last visit
 * @param months those with a visit, ascending
 * @param page some of the visits, newest first
 */
public record GeofenceVisits(int count, OptionalLong first, OptionalLong last, List<Month> months, List<Visit> page)
        implements BusMessage {
    public GeofenceVisits {
        months = List.copyOf(months);
        page = List.copyOf(page);
    }

    /**
     * One month.
     *
     * @param month such as {@code 2019-07}
     * @param count the visits that began in it
     * @param seconds the time inside during it
     */
    public record Month(String month, int count, long seconds) {}

    /**
     * One visit.
     *
     * @param timeZone that of the position where it began
     * @param ongoing whether one of the person's devices is still inside
     */
    public record Visit(long start, long end, String timeZone, boolean ongoing) {}
}
