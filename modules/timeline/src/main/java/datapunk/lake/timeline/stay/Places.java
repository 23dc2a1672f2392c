package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.clean.Sampler;
import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Track;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The places of a person, learned from all their days. */
public final class Places {
    /** Least time at a place that is a stay, milliseconds. */
    private static final long SHORTEST = 600_000;
    /** Who leaves a spot for less time did not leave, milliseconds. */
    private static final long AWAY_FROM_SPOT = 480_000;

    private static final long AWAY_FROM_PLACE = 900_000;

    /** Sources know the address of a place, which may be so far from its middle; metres. */
    private static final double ADDRESS = 100;

    /** Stays are found from one point per this many milliseconds. */
    static final long SAMPLING = 60_000;

    private final SpotMap spots;

    Places(SpotMap spots) {
        this.spots = spots;
    }

    /** Writes the places, so that {@link #read} gives the same ones. */
    public void write(DataOutput out) throws IOException {
        Map<Place, Integer> places = new LinkedHashMap<>();
        spots.spots().forEach(spot -> places.putIfAbsent(spot.place(), places.size()));
        out.writeInt(places.size());
        for (Place place : places.keySet()) {
            out.writeDouble(place.lon());
            out.writeDouble(place.lat());
        }
        out.writeInt(spots.spots().size());
        for (Spot spot : spots.spots()) {
            out.writeDouble(spot.lon());
            out.writeDouble(spot.lat());
            out.writeDouble(spot.rarity());
            out.writeInt(spot.days());
            out.writeInt(places.getOrDefault(spot.place(), 0));
        }
    }

    /** Reads what {@link #write} has written. */
    public static Places read(DataInput in) throws IOException {
        Place[] places = new Place[in.readInt()];
        for (int i = 0; i < places.length; i++) {
            places[i] = new Place(in.readDouble(), in.readDouble(), 0);
        }
        SpotMap spots = new SpotMap();
        for (int left = in.readInt(); left > 0; left--) {
            spots.add(new Spot(in.readDouble(), in.readDouble(), in.readDouble(), in.readInt(), places[in.readInt()]));
        }
        return new Places(spots);
    }

    /** A stay at a position that a source states, in 1e-7 degrees: at the known place there, if there is one. */
    public Stay stay(long start, long end, int lon, int lat, int fixes, UUID statedBy) {
        Spot spot = spots.nearest(lon, lat, ADDRESS);
        Place place = spot == null ? new Place(lon, lat, 0) : spot.place();
        return new Stay(
                start,
                end,
                Metres.longitude(place.lon()),
                (int) Math.round(place.lat()),
                fixes,
                List.of(statedBy),
                false);
    }

    /** The stay at the centre of a known place within some metres of it, or unchanged if there is none. */
    public Stay snapped(Stay stay, double metres) {
        Spot spot = spots.nearest(stay.lon(), stay.lat(), ADDRESS);
        if (spot == null) {
            return stay;
        }
        int lon = Metres.longitude(spot.place().lon());
        int lat = (int) Math.round(spot.place().lat());
        return Metres.between(stay.lon(), stay.lat(), lon, lat, Math.cos(Math.toRadians(lat / 1e7))) <= metres
                ? new Stay(stay.start(), stay.end(), lon, lat, stay.fixes(), stay.statedBy(), stay.isCorrected())
                : stay;
    }

    /** These places, and those of a track that are not known yet. */
    public Places with(Track track) {
        SpotMap all = new SpotMap();
        spots.spots().forEach(all::add);
        for (Spot spot :
                SpotMap.learn(RunFinder.find(Sampler.thin(track, SAMPLING))).spots()) {
            if (spots.nearest(spot.lon(), spot.lat(), SpotMap.NEAR) == null) {
                all.add(spot);
            }
        }
        return new Places(all);
    }

    List<Visit> visits(Track track) {
        @Nullable Spot[] decoded = new Decoder(track, spots).decode();
        Silence.markStays(track, decoded, spots);
        return Boundaries.visits(track, decoded);
    }

    /** The stays of a track in order, at least ten minutes each. */
    public List<Stay> stays(Track track) {
        Track thin = Sampler.thin(track, SAMPLING);
        return stays(track, thin, visits(thin));
    }

    static List<Stay> stays(Track track, Track thin, List<Visit> visits) {
        List<Visit> joined = new ArrayList<>();
        for (Visit visit : visits) {
            if (!joined.isEmpty() && isSame(joined.getLast(), visit, track)) {
                joined.add(joined.removeLast().until(visit));
            } else {
                joined.add(visit);
            }
        }
        List<Visit> kept = Strolls.merge(track, thin, joined).stream()
                .map(visit -> Edges.tighten(track, visit))
                .filter(v -> v.end() - v.start() >= SHORTEST)
                .toList();
        return Edges.withTimeToWalk(kept).stream()
                .map(visit -> stay(visit, track))
                .toList();
    }

    private static boolean isSame(Visit before, Visit visit, Track track) {
        long away = before.spot() == visit.spot() ? AWAY_FROM_SPOT : AWAY_FROM_PLACE;
        return before.spot().place() == visit.spot().place()
                && visit.start() - before.end() < away
                && !(before.spot() == visit.spot()
                        ? Excursions.isLoop(track, before.end(), visit.start())
                        : Excursions.isRecorded(track, before.end(), visit.start()));
    }

    private static Stay stay(Visit visit, Track track) {
        Place place = visit.spot().place();
        return new Stay(
                visit.start(),
                visit.end(),
                Metres.longitude(place.lon()),
                (int) Math.round(place.lat()),
                track.firstFrom(visit.end() + 1) - track.firstFrom(visit.start()));
    }
}
