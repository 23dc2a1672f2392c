package datapunk.lake.timeline.stay;

import datapunk.lake.model.Fix;
import datapunk.lake.timeline.track.Metres;
import java.util.List;

/** A spot at which a person stayed, learned from runs. */
final class Spot {
    /** A shorter visit counts less for the position: some of its points are from the way there. */
    private static final double FULL_WEIGHT_SECONDS = 1200;

    /** A spot that was learned from a single run fits that run by construction, which is no evidence. */
    private static final double SEEN_ONCE = 4;

    private double lon;
    private double lat;
    private final double cos;
    private double weight;
    private double seconds;
    private double squares;
    private int runs;
    private int days;
    private double rarity;
    private Place place;

    Spot(Run run) {
        lon = run.lon();
        lat = run.lat();
        cos = Math.cos(Math.toRadians(lat / 1e7));
        place = new Place(lon, lat, 1);
    }

    /** A spot that was learned earlier. Positions are 1e-7 degrees. */
    Spot(double lon, double lat, double rarity, int days, Place place) {
        this.lon = lon;
        this.lat = lat;
        this.rarity = rarity;
        this.days = days;
        this.place = place;
        cos = Math.cos(Math.toRadians(lat / 1e7));
    }

    void add(Run run, double runWeight) {
        weight += runWeight;
        lon += Metres.turn(lon, run.lon()) * runWeight / weight;
        lat += (run.lat() - lat) * runWeight / weight;
        seconds += run.seconds();
        double away = metresTo(run.lon(), run.lat());
        squares += away * away;
        runs++;
        place = new Place(lon, lat, seconds);
    }

    /** Moves this spot to the mean of its visits, which are in order, and counts them instead of its runs. */
    void refine(List<Visit> visits) {
        double east = 0;
        double north = 0;
        double weights = 0;
        seconds = 0;
        for (Visit visit : visits) {
            Centre centre = visit.centre();
            double visitWeight = centre.weight() * Math.min(1, visit.seconds() / FULL_WEIGHT_SECONDS);
            east += visitWeight * Metres.turn(lon, centre.lon());
            north += visitWeight * (centre.lat() - lat);
            weights += visitWeight;
            seconds += visit.seconds();
        }
        if (weights > 0) {
            lon += east / weights;
            lat += north / weights;
        }
        days = (int) visits.stream()
                .mapToLong(visit -> Math.floorDiv(visit.start(), Fix.DAY))
                .distinct()
                .count();
        place = new Place(lon, lat, Math.max(1, seconds));
    }

    /** On how many days somebody came here; 0 for a spot that is new. */
    int days() {
        return days;
    }

    /** Compares this spot with the one beside it that has most runs. */
    void compare(int mostRuns) {
        rarity = Math.min(4, Math.log((double) mostRuns / runs)) + (runs == 1 ? SEEN_ONCE : 0);
    }

    /** Longitude, 1e-7 degrees. */
    double lon() {
        return lon;
    }

    /** Latitude, 1e-7 degrees. */
    double lat() {
        return lat;
    }

    /** Time spent here. */
    double seconds() {
        return seconds;
    }

    /** How often somebody was here. */
    int runs() {
        return runs;
    }

    /** Sum of the squared distances of the runs from here, square metres. */
    double squares() {
        return squares;
    }

    /** How unlikely a visit is compared with the spots beside it: a negative logarithm. */
    double rarity() {
        return rarity;
    }

    /** The place to which this spot belongs. */
    Place place() {
        return place.whole();
    }

    double metresTo(Spot other) {
        return metresTo(other.lon, other.lat);
    }

    double metresTo(double toLon, double toLat) {
        return Metres.between(lon, lat, toLon, toLat, cos);
    }
}
