package datapunk.lake.timeline.track;

import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.ActivitySamples.Candidate;
import datapunk.lake.model.ActivitySamples.Sample;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** What a phone thought its owner was doing. */
public enum Motion {
    UNKNOWN,
    STILL,
    ON_FOOT,
    RUNNING,
    ON_BICYCLE,
    IN_VEHICLE,
    ON_THE_ROAD,
    ON_RAILS;

    private static final int LEAST_CONFIDENCE = 40;

    /** The most likely motion of the sample that is nearest in time to its fix. */
    public static Motion of(ActivitySamples samples) {
        if (samples.isEmpty()) {
            return UNKNOWN;
        }
        return samples.list(0).stream()
                .min(Comparator.comparingLong((Sample s) -> Math.abs(s.time())))
                .map(sample -> likeliest(sample.candidates()))
                .orElse(UNKNOWN);
    }

    /** Android lists a general activity first and its kind after it: {@code IN_VEHICLE}, then {@code IN_RAIL_VEHICLE}. */
    private static Motion likeliest(List<Candidate> candidates) {
        Motion general = best(candidates, _ -> true);
        Motion kind = switch (general) {
            case IN_VEHICLE -> best(candidates, motion -> motion == ON_RAILS || motion == ON_THE_ROAD);
            case ON_FOOT -> best(candidates, motion -> motion == RUNNING);
            default -> UNKNOWN;
        };
        return kind == UNKNOWN ? general : kind;
    }

    private static Motion best(List<Candidate> candidates, Predicate<Motion> isWanted) {
        Motion best = UNKNOWN;
        int highest = LEAST_CONFIDENCE - 1;
        for (Candidate candidate : candidates) {
            if (candidate.confidence() > highest && isWanted.test(ofWord(candidate.type()))) {
                highest = candidate.confidence();
                best = ofWord(candidate.type());
            }
        }
        return best;
    }

    /** The motion for the word of a source, such as Google's activities of {@code Records.json}. */
    public static Motion ofWord(String word) {
        return switch (word) {
            case "STILL" -> STILL;
            case "ON_FOOT", "WALKING" -> ON_FOOT;
            case "RUNNING" -> RUNNING;
            case "ON_BICYCLE" -> ON_BICYCLE;
            case "IN_VEHICLE", "IN_TWO_WHEELER_VEHICLE" -> IN_VEHICLE;
            case "IN_ROAD_VEHICLE", "IN_FOUR_WHEELER_VEHICLE", "IN_CAR", "IN_BUS" -> ON_THE_ROAD;
            case "IN_RAIL_VEHICLE" -> ON_RAILS;
            default -> UNKNOWN;
        };
    }

    /** Whether the phone was moved. */
    public boolean isMoving() {
        return compareTo(STILL) > 0;
    }
}
