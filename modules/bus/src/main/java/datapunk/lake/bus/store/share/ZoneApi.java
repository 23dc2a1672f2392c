package datapunk.lake.bus.store.share;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The calls of {@code store} about privacy zones. */
public final class ZoneApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** No zone has an ID. */
    public static final Fault UNKNOWN =
            Fault.missing("zone-unknown", "Privacy zone not found. List zones with GET /api/privacy-zones.");

    /** Lists the zones, homes first. */
    public static final Call<ListZones, Zones> LIST = new Call<>("store.zones.list", TIMEOUT);

    /** Adds a zone, which needs a name and a centre; fault {@code too-many-zones}. */
    public static final Call<CreateZone, PrivacyZone> CREATE = new Call<>("store.zone.create", TIMEOUT);

    /** Changes a zone; faults {@code zone-unknown}, {@code zone-is-home}. */
    public static final Call<UpdateZone, PrivacyZone> UPDATE = new Call<>("store.zone.update", TIMEOUT);

    /** Deletes a zone; faults {@code zone-unknown}, {@code zone-is-home}. */
    public static final Call<DeleteZone, Done> DELETE = new Call<>("store.zone.delete", TIMEOUT);

    private ZoneApi() {}

    /** Asks for the zones of an account. */
    public record ListZones(Owner owner) implements BusMessage {}

    /** The zones of an account. */
    public record Zones(List<PrivacyZone> zones) implements BusMessage {
        public Zones {
            zones = List.copyOf(zones);
        }
    }

    /** The centre of a zone, in degrees. */
    public record Centre(double lon, double lat) {}

    /** The fields that a request sets. */
    public record ZoneFields(
            Optional<String> name, Optional<Centre> centre, Optional<Integer> radius, Optional<Boolean> enabled) {}

    /** Asks to add a zone. That of a home takes the place of the home's default zone. */
    public record CreateZone(Owner owner, ZoneFields fields, boolean home) implements BusMessage {}

    /** Asks to change a zone. */
    public record UpdateZone(Owner owner, UUID id, ZoneFields fields, Seen seen) implements BusMessage {}

    /** Asks to delete a zone. */
    public record DeleteZone(Owner owner, UUID id) implements BusMessage {}
}
