package datapunk.lake.store.share;

import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.geo.privacy.HiddenArea;
import datapunk.lake.geo.privacy.RouteClipper;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What one link must not show: the privacy zones, its hidden places, and the sleeping places that it does not show. */
final class LinkPrivacy {
    private final LakeSnapshot snapshot;
    private final List<PrivacyZone> zones;
    private final List<SleepingPlace> sleepingPlaces;
    private final RouteClipper clipper;

    LinkPrivacy(LakeSnapshot snapshot, ShareContent content) {
        this.snapshot = snapshot;
        this.zones = ZoneReader.read(snapshot);
        this.sleepingPlaces = SleepingPlaces.read(snapshot, zones);
        List<String> hidden = Stream.concat(
                        content.hiddenPlaces().stream(),
                        sleepingPlaces.stream()
                                .filter(place -> !place.isAmong(content.shownPlaces()))
                                .map(place -> place.centre().id()))
                .distinct()
                .toList();
        List<HiddenArea> areas = new ArrayList<>(listZoneAreas());
        areas.addAll(ZoneReader.surround(snapshot, hidden));
        this.clipper = new RouteClipper(areas);
    }

    /** Removes all of it. */
    RouteClipper clipper() {
        return clipper;
    }

    List<PrivacyZone> listHomes() {
        return zones.stream().filter(PrivacyZone::home).toList();
    }

    /** Starts to collect what the owner can decide. */
    LinkChoices startChoices() {
        List<String> ids =
                sleepingPlaces.stream().map(place -> place.centre().id()).toList();
        return new LinkChoices(
                new RouteClipper(listZoneAreas()), clipper, sleepingPlaces, ZoneReader.surround(snapshot, ids));
    }

    private List<HiddenArea> listZoneAreas() {
        return zones.stream()
                .filter(PrivacyZone::enabled)
                .map(PrivacyZone::hiddenArea)
                .toList();
    }
}
