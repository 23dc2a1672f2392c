package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.clean.Sampler;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Learns the places of a person in two passes over all their cleaned tracks, each in order of time. */
public final class PlacesLearner {
    /** Heap that a derivation needs for each spot with its stays, moves and names, in bytes. */
    private static final int BYTES_PER_SPOT = 4096;

    private final long mostSpots;
    private final List<Run> runs = new ArrayList<>();
    private final List<Visit> visits = new ArrayList<>();
    private @Nullable SpotMap spots;

    /** A learner for as many places as the heap of this process holds. */
    public PlacesLearner() {
        this(Runtime.getRuntime().maxMemory());
    }

    /** A learner that fails with an {@link IllegalStateException} if the places do not fit into a heap of some bytes. */
    public PlacesLearner(long heapBytes) {
        mostSpots = heapBytes / BYTES_PER_SPOT;
    }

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
        if (spots.spots().size() > mostSpots) {
            throw new IllegalStateException("Found " + spots.spots().size() + " distinct places, but only " + mostSpots
                    + " fit in memory. Raise LAKE_HEAP (or -Xmx), or undo the import that added them.");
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
