package datapunk.lake.bus.store.geofence;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.Topic;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The geofences of {@code store}. A call that names one that does not exist fails with {@code geofence-unknown}. */
public final class GeofenceApi {
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(2);

    /** Adds all of the geofences or none; faults {@code geofence-invalid}, {@code geofence-exists}. */
    public static final Call<AddGeofences, Geofences> ADD = new Call<>("store.geofences.add", LONG);

    /** All geofences by name, or only one, with the devices that acknowledged points put inside. */
    public static final Call<ListGeofences, Geofences> LIST = new Call<>("store.geofences.list", SHORT);

    /** Renames or reshapes one geofence, and returns it. */
    public static final Call<ChangeGeofence, Geofences> CHANGE = new Call<>("store.geofence.change", LONG);

    /** Removes one geofence, and returns it. */
    public static final Call<RemoveGeofence, Geofences> REMOVE = new Call<>("store.geofence.remove", LONG);

    /** Every geofence without its shape, with the devices inside as of the last compaction. */
    public static final Call<ListPresence, Presence> LIST_PRESENCE = new Call<>("store.presence.list", SHORT);

    /** This process has added, changed or removed a geofence. */
    public static final Topic<GeofencesChanged> CHANGED = new Topic<>("store.geofences.changed");

    private GeofenceApi() {}

    /** Asks to add geofences. */
    public record AddGeofences(Owner owner, List<Geofence.Draft> drafts) implements BusMessage {
        public AddGeofences {
            drafts = List.copyOf(drafts);
        }
    }

    /** Asks for all geofences, or for the one with an ID. */
    public record ListGeofences(Owner owner, Optional<String> id) implements BusMessage {}

    /** Asks to change a geofence. */
    public record ChangeGeofence(Owner owner, String id, Geofence.Draft draft, Seen seen) implements BusMessage {}

    /** Asks to remove a geofence. */
    public record RemoveGeofence(Owner owner, String id) implements BusMessage {}

    /**
     * Geofences, by name.
     *
     * @param staleSince present if their states may lack points that were acknowledged by then
     */
    public record Geofences(List<Geofence> geofences, Optional<Instant> staleSince) implements BusMessage {
        public Geofences {
            geofences = List.copyOf(geofences);
        }
    }

    /** Asks which devices are inside each geofence. */
    public record ListPresence(Owner owner) implements BusMessage {}

    /** The devices inside each geofence, by the name of the geofence. */
    public record Presence(List<Occupancy> geofences) implements BusMessage {
        public Presence {
            geofences = List.copyOf(geofences);
        }
    }

    /** The ID and name of a geofence, and the devices inside. */
    public record Occupancy(String geofence, String name, List<Occupant> inside) {
        public Occupancy {
            inside = List.copyOf(inside);
        }
    }

    /**
     * A device inside a geofence.
     *
     * @param since the time of the point with which it entered; empty if it was inside when the geofence was drawn
     */
    public record Occupant(String device, String name, boolean own, OptionalLong since) {}

    /** The geofences of an account have changed. */
    public record GeofencesChanged(Owner owner) implements BusMessage {}
}
