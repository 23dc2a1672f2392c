package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.clean.Sampler;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Learns the places of a person in two passes over all their cleaned tracks, each in order of time. */
public final class PlacesLearner {
    private final List<Run> runs = new ArrayList<>();
    private final List<Visit> visits = new ArrayList<>();
    private @Nullable SpotMap spots;

    /** The first pass: finds where a track rests. */
    public void addStops(Track track) {
        runs.addAll(RunFinder.find(Sampler.thin(track, Places.SAMPLING)));
    }

    /**
     * The second pass: finds which spots a track visits.
     *
     * @return its stays, as far as they are known by now
     */
    public List<Stay> addVisits(Track track) {
        Track thin = Sampler.thin(track, Places.SAMPLING);
        List<Visit> found = new Places(spots()).visits(thin);
        visits.addAll(found);
        return Places.stays(track, thin, found);
    }

    private SpotMap spots() {
        if (spots == null) {
            spots = SpotMap.learn(runs);
            runs.clear();
        }
        return spots;
    }

    /** The places, after both passes. */
    public Places learned() {
        SpotMap refined = spots().refined(visits);
        Grounds.merge(visits);
        return new Places(refined);
    }
}
