package datapunk.lake.store.share;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.bus.store.share.SharedView.PlaceChoice;
import datapunk.lake.bus.store.share.SharedView.SharedPhoto;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.privacy.HiddenArea;
import datapunk.lake.geo.privacy.RouteClipper;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.timeline.life.Localities;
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
    private final RouteClipper link;
    private final List<SleepingArea> sleepingAreas = new ArrayList<>();
    private final Set<String> sleepingParts = new HashSet<>();
    private final Localities localities = new Localities(Gazetteer.load());
    private final Map<String, PlaceChoice> places = new LinkedHashMap<>();
    private final List<SharedPhoto> chatPhotos = new ArrayList<>();

    private record SleepingArea(SleepingPlace.Part centre, RouteClipper clipper) {}

    /**
     * Starts without any choice.
     *
     * @param zones hides what no link can show, which is therefore no choice
     * @param link hides what this link does not show
     * @param areas one for each of the sleeping places
     */
    LinkChoices(RouteClipper zones, RouteClipper link, List<SleepingPlace> sleepingPlaces, List<HiddenArea> areas) {
        this.zones = zones;
        this.link = link;
        for (int i = 0; i < areas.size(); i++) {
            SleepingPlace place = sleepingPlaces.get(i);
            sleepingAreas.add(new SleepingArea(place.centre(), new RouteClipper(List.of(areas.get(i)))));
            place.parts().forEach(part -> sleepingParts.add(part.id()));
        }
    }

    /** Refuses an ID that no place has, because it would hide or show nothing. */
    static void requirePlaces(LakeSnapshot snapshot, ShareContent content) {
        if (content.hiddenPlaces().isEmpty() && content.shownPlaces().isEmpty()) {
            return;
        }
        Set<String> known = snapshot.rows(LinkChoices.class, "places").stream()
                .map(row -> PlaceId.of(row.getInteger(0), row.getInteger(1)))
                .collect(Collectors.toSet());
        if (!known.containsAll(content.hiddenPlaces())) {
            throw describeUnknown("hidden-place-unknown", "hide").exception();
        }
        if (!known.containsAll(content.shownPlaces())) {
            throw describeUnknown("shown-place-unknown", "show").exception();
        }
    }

    private static Fault describeUnknown(String code, String verb) {
        return Fault.user(code, "A place to " + verb + " does not exist or has moved. Choose the places again.");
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

    /**
     * Adds the place of a stay, unless it is a part of a sleeping place.
     *
     * @param lon 1e-7 degrees, like {@code lat}
     * @param label what the owner sees as its name
     */
    void addPlace(int lon, int lat, Optional<String> label) {
        offerSleepingPlacesAround(lon / 1e7, lat / 1e7);
        if (!zones.hides(lon / 1e7, lat / 1e7) && !sleepingParts.contains(PlaceId.of(lon, lat))) {
            offer(lon, lat, label, false);
        }
    }

    /** Adds the sleeping places because of which a link would not show a position. */
    void offerSleepingPlacesAround(double lon, double lat) {
        if (!zones.hides(lon, lat)) {
            sleepingAreas.forEach(area -> {
                if (area.clipper().hides(lon, lat)) {
                    offer(
                            area.centre().lon(),
                            area.centre().lat(),
                            area.centre().label(),
                            true);
                }
            });
        }
    }

    private void offer(int lon, int lat, Optional<String> label, boolean isSleepingPlace) {
        places.computeIfAbsent(
                PlaceId.of(lon, lat),
                id -> new PlaceChoice(
                        id,
                        label.orElseGet(() -> localities.area(lon, lat)),
                        localities.at(lon, lat).town(),
                        isSleepingPlace,
                        link.hides(lon / 1e7, lat / 1e7)));
    }

    void addChatPhoto(SharedPhoto photo) {
        chatPhotos.add(photo);
    }

    SharedView.Choices build() {
        return new SharedView.Choices(List.copyOf(places.values()), chatPhotos);
    }
}
