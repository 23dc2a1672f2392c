package datapunk.lake.bus.store.live;

import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.live.Event.Located;
import datapunk.lake.model.live.Position;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which events somebody wants. Devices and box narrow positions and crossings, and geofences narrow crossings.
 *
 * @param devices ids; empty for all
 * @param box its edges belong to it; longitudes may go on beyond ±180
 * @param geofences IDs; empty for all
 */
public record EventFilter(Set<Event.Type> types, Set<String> devices, Optional<Area.Box> box, Set<String> geofences) {
    public EventFilter {
        types = Set.copyOf(types);
        devices = Set.copyOf(devices);
        geofences = Set.copyOf(geofences);
    }

    /** Whether an event is wanted. */
    public boolean accepts(Event event) {
        return types.contains(event.type())
                && switch (event) {
                    case Located located -> isWatched(located);
                    case Event.Crossed crossed ->
                        (geofences.isEmpty() || geofences.contains(crossed.geofence())) && isWatched(crossed.at());
                    case Event.ImportEnded _, Event.DaysChanged _ -> true;
                };
    }

    /** The codes of the types, in the order of their declaration. */
    public List<String> typeCodes() {
        return types.stream().sorted().map(Event.Type::code).toList();
    }

    /** West, south, east and north of the box; empty if there is none. */
    public List<Double> edges() {
        return box.map(b -> List.of(b.west(), b.south(), b.east(), b.north())).orElse(List.of());
    }

    private boolean isWatched(Located located) {
        return (devices.isEmpty() || devices.contains(located.device()))
                && box.map(some -> contains(some, located.position())).orElse(true);
    }

    private static boolean contains(Area.Box box, Position at) {
        double width = box.east() - box.west();
        return at.lat() >= box.south()
                && at.lat() <= box.north()
                && (width >= 360 || eastward(at.lon() - box.west()) <= eastward(width));
    }

    private static double eastward(double degrees) {
        return degrees - 360 * Math.floor(degrees / 360);
    }
}
