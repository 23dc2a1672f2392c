package datapunk.lake.store.share;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.bus.store.share.SharedView.PlaceChoice;
import datapunk.lake.bus.store.share.SharedView.SharedPhoto;
import datapunk.lake.geo.privacy.RouteClipper;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.ways.PlaceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Collects the places and the pictures of chats that the owner of a link decides on. For one use. */
final class LinkChoices {
    private final RouteClipper zones;
    private final Set<String> oftenSleptAt;
    private final Map<String, PlaceChoice> places = new LinkedHashMap<>();
    private final List<SharedPhoto> chatPhotos = new ArrayList<>();

    /** Leaves out the places in these zones, which no link can show. */
    LinkChoices(LakeSnapshot snapshot, RouteClipper zones) {
        this.zones = zones;
        this.oftenSleptAt = readIds(snapshot, "sleeping_places");
    }

    /** Refuses an ID that no place has, because it would hide nothing. */
    static void requirePlaces(LakeSnapshot snapshot, List<String> ids) {
        if (!ids.isEmpty() && !readIds(snapshot, "places").containsAll(ids)) {
            throw Fault.user(
                            "hidden-place-unknown",
                            "A place to hide does not exist or has moved. Choose the places again.")
                    .exception();
        }
    }

    /**
     * Refuses too many photos, and a chosen one that the link would not show.
     *
     * @param shown the items of each photo that it would show
     * @param rule tells the user which photos can be shared
     */
    static void requirePhotos(Optional<List<UUID>> chosen, List<List<UUID>> shown, String rule) {
        if (shown.size() > ShareApi.MAX_PHOTOS) {
            throw ShareApi.TOO_MANY_PHOTOS.exception();
        }
        Set<UUID> refused = new HashSet<>(chosen.orElse(List.of()));
        shown.forEach(items -> items.forEach(refused::remove));
        if (!refused.isEmpty()) {
            throw Fault.user("photo-not-shareable", refused.size() + " of the chosen photos cannot be shared. " + rule)
                    .exception();
        }
    }

    private static Set<String> readIds(LakeSnapshot snapshot, String statement) {
        return snapshot.rows(LinkChoices.class, statement).stream()
                .map(row -> PlaceId.of(row.getInteger(0), row.getInteger(1)))
                .collect(Collectors.toSet());
    }

    /** Adds the place of a stay, whose position is in 1e-7 degrees. */
    void addPlace(int lon, int lat, String name, String town, boolean isHidden) {
        if (!zones.hides(lon / 1e7, lat / 1e7)) {
            places.computeIfAbsent(
                    PlaceId.of(lon, lat), id -> new PlaceChoice(id, name, town, oftenSleptAt.contains(id), isHidden));
        }
    }

    void addChatPhoto(SharedPhoto photo) {
        chatPhotos.add(photo);
    }

    SharedView.Choices build() {
        return new SharedView.Choices(List.copyOf(places.values()), chatPhotos);
    }
}
