package datapunk.lake.bus.store.geofence;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.BodyWriter;
import datapunk.lake.bus.Reservation;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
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
public record GeofenceVisits(int count, OptionalLong first, OptionalLong last, List<Month> months, List<Visit> page) {
    public GeofenceVisits {
        months = List.copyOf(months);
        page = List.copyOf(page);
    }

    /** Encodes the months and all visits, newest first, so that one cached result serves every page. */
    public static Body encode(Reservation memory, List<Month> months, List<Visit> visits) {
        var bytes = new BodyWriter(memory);
        try (var out = new DataOutputStream(new BufferedOutputStream(bytes))) {
            out.writeInt(months.size());
            for (Month month : months) {
                out.writeUTF(month.month());
                out.writeInt(month.count());
                out.writeLong(month.seconds());
            }
            out.writeInt(visits.size());
            for (Visit visit : visits) {
                out.writeLong(visit.start());
                out.writeLong(visit.end());
                out.writeUTF(visit.timeZone());
                out.writeBoolean(visit.endsTimeline());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toBody();
    }

    /** Decodes the totals and one page from the result of {@link #encode}. */
    public static GeofenceVisits decode(Body body, int offset, int limit) {
        try (var in = new DataInputStream(body.open())) {
            List<Month> months = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                months.add(new Month(in.readUTF(), in.readInt(), in.readLong()));
            }
            List<Visit> visits = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                visits.add(new Visit(in.readLong(), in.readLong(), in.readUTF(), in.readBoolean()));
            }
            return new GeofenceVisits(
                    visits.size(),
                    visits.stream().mapToLong(Visit::start).min(),
                    visits.stream().mapToLong(Visit::end).max(),
                    months,
                    visits.stream().skip(offset).limit(limit).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
     * @param endsTimeline whether the timeline ends with it, so that it is ongoing if an own device is inside
     */
    public record Visit(long start, long end, String timeZone, boolean endsTimeline) {}
}
