package datapunk.lake.bench.timeline;

import datapunk.lake.bench.timeline.SimulatedTrip.Second;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Records a {@link SimulatedTrip} as some GPS logger or phone would: with drift, dropouts, old and coarse positions. */
final class SimulatedReceiver {
    private static final int[] INTERVALS = {2, 3, 5, 5, 10, 15, 30, 30, 60, 60, 90, 120, 180, 300};
    /** The middle of Kansas, far from any sea; 1e-7 degrees. */
    private static final int LON = -985_000_000;

    private static final int LAT = 385_000_000;
    private static final double DRIFT_SECONDS = 40;

    private final Random random;
    private final Track track = new Track(512);
    private final int interval;
    private final boolean isLogger;
    private final double error;
    /** Share of the time without reception under the open sky. */
    private final double outage;
    /** Seconds between detected activities; infinite if the device detects none. */
    private final double activitySeconds;

    private final double wrongActivities;
    private double driftEast;
    private double driftNorth;

    private SimulatedReceiver(Random random) {
        this.random = random;
        interval = INTERVALS[random.nextInt(INTERVALS.length)];
        isLogger = random.nextDouble() < (interval <= 10 ? 0.75 : 0.2);
        error = isLogger ? random.nextDouble(2, 12) : 4 * Math.pow(9, random.nextDouble());
        outage = random.nextBoolean() ? 0 : random.nextDouble(0.3);
        activitySeconds = isLogger || random.nextDouble() < 0.4 ? Double.POSITIVE_INFINITY : random.nextDouble(40, 300);
        wrongActivities = random.nextDouble(0.02, 0.2);
    }

    /** A new trip and its recording. */
    static KnownLife trip(Random random) {
        SimulatedTrip trip = new SimulatedTrip(random);
        Track track = new SimulatedReceiver(random).record(trip);
        return new KnownLife("simulated", List.of(), trip.moves(), Map.of(0L, track));
    }

    private Track record(SimulatedTrip trip) {
        List<Second> seconds = trip.seconds();
        int first =
                random.nextDouble() < 0.35 ? (int) (trip.moves().getFirst().start() / 1000) + random.nextInt(300) : 0;
        int end =
                isLogger && random.nextBoolean() ? (int) (trip.moves().getLast().end() / 1000) : seconds.size();
        int lostUntil = 0;
        for (int time = first; time < end; time += (int) Math.max(1, interval * random.nextDouble(0.8, 1.3))) {
            Second now = seconds.get(time);
            double shielding = now.mode() == TravelMode.TRAIN ? 1.5 : 1;
            if (time >= lostUntil && random.nextDouble() < shielding * outage * Math.min(interval, 100) / 100) {
                lostUntil = time + (int) (20 * Math.pow(15, random.nextDouble()));
            }
            boolean isAtStation = now.isUnderground() && now.speed() == 0 && !isLogger && random.nextBoolean();
            if ((time >= lostUntil && !now.isUnderground()) || isAtStation) {
                addAccurate(time, now);
            } else if (!isLogger) {
                addWithoutSatellites(time, now);
            }
        }
        return track;
    }

    private void addAccurate(int time, Second now) {
        double kept = Math.exp(-interval / DRIFT_SECONDS);
        double fresh = error * Math.sqrt(1 - kept * kept) * (random.nextDouble() < 0.02 ? 5 : 1);
        driftEast = kept * driftEast + fresh * random.nextGaussian();
        driftNorth = kept * driftNorth + fresh * random.nextGaussian();
        double accuracy = isLogger && error > 4 ? Double.NaN : 1.5 * error * random.nextDouble(0.7, 1.6);
        add(time, now, now.east() + driftEast, now.north() + driftNorth, accuracy);
    }

    private void addWithoutSatellites(int time, Second now) {
        double choice = random.nextDouble();
        int last = track.size() - 1;
        if (choice < 0.25 && last >= 0) {
            track.add(1000L * time, track.lon(last), track.lat(last), 500, false, Double.NaN, activity(now));
        } else if (choice < 0.5) {
            double east = 1000 * Math.rint(now.east() / 1000 + 0.3 * random.nextGaussian());
            add(time, now, east, 1000 * Math.rint(now.north() / 1000 + 0.3 * random.nextGaussian()), 1200);
        }
    }

    private void add(int time, Second now, double east, double north, double accuracy) {
        int lon = LON + (int) (east / Metres.PER_E7 / Math.cos(Math.toRadians(LAT / 1e7)));
        track.add(1000L * time, lon, LAT + (int) (north / Metres.PER_E7), accuracy, false, Double.NaN, activity(now));
    }

    private Motion activity(Second now) {
        if (random.nextDouble() > interval / activitySeconds) {
            return Motion.UNKNOWN;
        }
        if (random.nextDouble() < wrongActivities) {
            return List.of(Motion.STILL, Motion.STILL, Motion.ON_FOOT, Motion.IN_VEHICLE, Motion.ON_BICYCLE)
                    .get(random.nextInt(5));
        }
        return switch (now.mode()) {
            case null -> Motion.STILL;
            case WALK -> now.speed() == 0 ? Motion.STILL : Motion.ON_FOOT;
            case RUN -> random.nextBoolean() ? Motion.RUNNING : Motion.ON_FOOT;
            case CYCLE -> Motion.ON_BICYCLE;
            default -> now.speed() == 0 && random.nextBoolean() ? Motion.STILL : Motion.IN_VEHICLE;
        };
    }
}
