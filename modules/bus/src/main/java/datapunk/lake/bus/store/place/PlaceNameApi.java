package datapunk.lake.bus.store.place;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;

/** Street labels and suggested names. Positions are in 1e-7 degrees. */
public final class PlaceNameApi {
    private static final Duration SHORT = Duration.ofSeconds(30);

    /** Reads which tile server may receive requests for all places of an account. */
    public static final Call<ReadConsent, TileConsent> READ_CONSENT = new Call<>("store.streets.consent", SHORT);

    /** Gives or withdraws that consent. */
    public static final Call<TileConsent, Done> SET_CONSENT = new Call<>("store.streets.allow", SHORT);

    /** Lists the unnamed places whose street has still to be looked up. */
    public static final Call<ListPending, PendingPlaces> LIST_PENDING = new Call<>("store.streets.pending", SHORT);

    /** Stores streets and updates the labels. Places that no longer exist are skipped. */
    public static final Call<StoreStreets, Done> STORE_STREETS =
            new Call<>("store.streets.store", Duration.ofMinutes(5));

    /** Finds the locations of appointments during the visits to a place; fault {@code place-unknown}. */
    public static final Call<FindAppointments, PlaceAppointments> FIND_APPOINTMENTS =
            new Call<>("store.places.appointments", SHORT);

    private PlaceNameApi() {}

    /** Asks for an account's consent. */
    public record ReadConsent(Owner owner) implements BusMessage {}

    /** The host of the allowed tile server, or an empty text. */
    public record TileConsent(Owner owner, String host) implements BusMessage {}

    /** {@code maps} identifies the maps in use. A place without a street is tried again when it changes. */
    public record ListPending(Owner owner, String maps) implements BusMessage {}

    /** A place and its street, which is empty if none is known. */
    public record PlaceStreet(int lon, int lat, String street) {}

    /** The pending places, the number of all unnamed places, and how many of those have a street. */
    public record PendingPlaces(List<PlaceStreet> places, int unnamed, int labelled) implements BusMessage {}

    /** The results of looking up places in these maps. */
    public record StoreStreets(Owner owner, String maps, List<PlaceStreet> places) implements BusMessage {}

    /** Asks about the place with this ID. */
    public record FindAppointments(Owner owner, String place) implements BusMessage {}

    /** The first part of a location, and the number of visits with an appointment there. */
    public record AppointmentLocation(String name, int visits) {}

    /** The position of a place and its locations, the most frequent first. */
    public record PlaceAppointments(int lon, int lat, List<AppointmentLocation> locations) implements BusMessage {}
}
