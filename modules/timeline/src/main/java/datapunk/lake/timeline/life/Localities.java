package datapunk.lake.timeline.life;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Locality;
import datapunk.lake.timeline.stay.Stay;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Country, town and time zone of stays; each place is looked up once. Not thread-safe. */
public final class Localities {
    private final Gazetteer gazetteer;
    private final Map<Long, Locality> known = new HashMap<>();
    private final Map<String, ZoneId> zones = new HashMap<>();

    /** Most stays and moves begin at a few places, and finding the cell of a position takes a logarithm. */
    private final @Nullable Found[] recent = new Found[251];

    private record Found(int lon, int lat, Locality locality) {}

    /** Looks places up in this gazetteer. */
    public Localities(Gazetteer gazetteer) {
        this.gazetteer = gazetteer;
    }

    /** The locality of a position, 1e-7 degrees. */
    public Locality at(int lon, int lat) {
        int slot = Math.floorMod((31 * lon) + lat, recent.length);
        Found found = recent[slot];
        if (found == null || found.lon != lon || found.lat != lat) {
            long cell = ZOrder.parent(ZOrder.codeOf(lon, lat), Gazetteer.LEVEL);
            found = new Found(lon, lat, known.computeIfAbsent(cell, gazetteer::localityOfCell));
            recent[slot] = found;
        }
        return found.locality;
    }

    /** The district at a position (1e-7 degrees) if one is known, else the town; empty far out at sea. */
    public String area(int lon, int lat) {
        String district = gazetteer.districtAt(lon / 1e7, lat / 1e7);
        return district.isEmpty() ? at(lon, lat).town() : district;
    }

    /** The locality of a stay. */
    public Locality of(Stay stay) {
        return at(stay.lon(), stay.lat());
    }

    /** The time zone of a stay. */
    public ZoneId zone(Stay stay) {
        return zone(Position.of(stay));
    }

    /** The time zone of a position, unless it is on the open sea, where travellers keep the time of their departure. */
    public Optional<ZoneId> zoneOnLand(Position position) {
        return at(position).countryCode().isEmpty() ? Optional.empty() : Optional.of(zone(position));
    }

    ZoneId zone(Position position) {
        return zones.computeIfAbsent(at(position).timeZone(), ZoneId::of);
    }

    Locality at(Position position) {
        return at(position.lon(), position.lat());
    }
}
