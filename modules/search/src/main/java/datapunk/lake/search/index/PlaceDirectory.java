package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedApi.Presence;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.DerivedRecords.Derived;
import datapunk.lake.search.text.Tokens;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The visited places and areas by their normalised names. It is shared between requests, and must not be changed. */
public record PlaceDirectory(Map<String, List<Derived>> places, Map<String, Set<Locality>> areas) {

    static PlaceDirectory build(List<Derived> records, List<Presence> track) {
        Map<String, Set<Locality>> areas = new HashMap<>();
        track.stream()
                .mapToLong(at -> DerivedRecords.cell(at.lon(), at.lat()))
                .distinct()
                .mapToObj(Gazetteer.load()::localityOfCell)
                .distinct()
                .forEach(locality -> AreaNames.of(locality)
                        .forEach(name -> areas.computeIfAbsent(name, _ -> new LinkedHashSet<>())
                                .add(locality)));
        Map<String, List<Derived>> places = new HashMap<>();
        records.stream()
                .filter(record -> record.item().kind() == ObservationKind.PLACE)
                .forEach(place -> Stream.of(place.item().texts().title(), place.streetLabel())
                        .filter(name -> !name.isEmpty())
                        .map(Tokens::normalise)
                        .distinct()
                        .forEach(name -> places.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(place)));
        return new PlaceDirectory(places, areas);
    }
}
