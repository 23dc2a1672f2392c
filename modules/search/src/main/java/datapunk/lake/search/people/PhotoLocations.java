package datapunk.lake.search.people;

import datapunk.lake.bus.search.PersonHistory.PhotoPlace;
import datapunk.lake.bus.search.PersonHistory.PhotoTrip;
import datapunk.lake.bus.store.feed.FeedApi.Presence;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Locality;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.DerivedRecords;
import datapunk.lake.search.index.DerivedRecords.Derived;
import datapunk.lake.search.index.IndexSnapshot;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts photos by trip and by town. A photo without a position was taken where the user was staying. */
final class PhotoLocations {
    private final IndexSnapshot snapshot;
    private final NavigableMap<LocalDate, Integer> days = new TreeMap<>();
    private final Map<Long, Locality> localities = new HashMap<>();
    private final Map<Town, Integer> towns = new HashMap<>();

    private record Town(String name, String country) {}

    PhotoLocations(IndexSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Adds a photo. The offset is for one whose zone is unknown. */
    void add(Columns photo, long offset) throws IOException {
        long time = photo.time(offset);
        long cell = photo.cell() == FeedItem.NO_CELL ? findUserCell(time) : photo.cell();
        Locality locality = cell == FeedItem.NO_CELL
                ? Locality.UNKNOWN
                : localities.computeIfAbsent(cell, Gazetteer.load()::localityOfCell);
        if (!locality.town().isEmpty()) {
            towns.merge(new Town(locality.town(), locality.countryCode()), 1, Integer::sum);
        }
        if (time != FeedItem.NO_TIME) {
            LocalDate day = photo.isWallClock() || locality.timeZone().isEmpty()
                    ? toDate(time + offset)
                    : LocalDate.ofInstant(Instant.ofEpochMilli(time), ZoneId.of(locality.timeZone()));
            days.merge(day, 1, Integer::sum);
        }
    }

    private long findUserCell(long time) {
        List<Presence> track = snapshot.track();
        int found = Collections.binarySearch(
                track, new Presence(time, time, 0, 0), Comparator.comparingLong(Presence::start));
        int latest = found >= 0 ? found : -found - 2;
        // The end of a move can be listed after the stay that begins with it.
        for (int i = latest; i >= Math.max(0, latest - 1); i--) {
            if (track.get(i).end() >= time) {
                return DerivedRecords.cell(track.get(i).lon(), track.get(i).lat());
            }
        }
        return FeedItem.NO_CELL;
    }

    List<PhotoTrip> listTrips() {
        return snapshot.derived().stream()
                .filter(record -> record.days() > 0)
                .map(this::countTrip)
                .filter(trip -> trip.photos() > 0)
                .sorted(Comparator.comparing(PhotoTrip::from).reversed())
                .toList();
    }

    private PhotoTrip countTrip(Derived trip) {
        LocalDate from = toDate(trip.item().key().start());
        LocalDate to = from.plusDays(trip.days() - 1L);
        int photos = days.subMap(from, true, to, true).values().stream()
                .mapToInt(count -> count)
                .sum();
        return new PhotoTrip(from, to, trip.item().texts().title(), photos);
    }

    List<PhotoPlace> listPlaces() {
        return towns.entrySet().stream()
                .map(town -> new PhotoPlace(town.getKey().name(), town.getKey().country(), town.getValue()))
                .sorted(Comparator.comparingInt(PhotoPlace::photos).reversed().thenComparing(PhotoPlace::town))
                .toList();
    }

    private static LocalDate toDate(long localTime) {
        return LocalDate.ofEpochDay(Math.floorDiv(localTime, Fix.DAY));
    }
}
