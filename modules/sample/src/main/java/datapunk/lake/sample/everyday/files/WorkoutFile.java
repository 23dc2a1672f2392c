package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.everyday.files.Thing.Workout;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.Route;
import datapunk.lake.sample.life.SeededRandom;
import datapunk.lake.sample.life.TravelMode;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;

/** A workout as Google Fit exports it: TCX with positions, heights and heart rates. */
final class WorkoutFile {
    private static final DateTimeFormatter START =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH_mm_ss.SSSxxx").withZone(LifeGenerator.ZONE);
    private static final int INTERVAL = 24;
    private static final int AT_REST = 84;
    private static final int RUNNING = 158;
    private static final int RIDING = 138;
    /** After this many seconds the heart has covered two thirds of the way to its rate. */
    private static final double WARMING_UP = 150;

    /** The share by which the speed rises and falls. */
    private static final double SURGE = 0.07;

    private static final double KCAL_PER_METRE_RUN = 0.068;
    private static final double KCAL_PER_METRE_RIDDEN = 0.024;

    private WorkoutFile() {}

    /** Its name: start, length and sport. */
    static String name(Workout workout) {
        Trip trip = workout.trip();
        String start = START.format(Instant.ofEpochSecond(trip.start())).replace(':', '_');
        return "Takeout/Fit/Activities/%s_%s_%s.tcx"
                .formatted(start, Duration.ofSeconds(trip.end() - trip.start()), isRide(trip) ? "Biking" : "Running");
    }

    private static boolean isRide(Trip trip) {
        return trip.mode() == TravelMode.CYCLING;
    }

    /** Its text. */
    static String text(Workout workout) {
        Trip trip = workout.trip();
        StringBuilder track = new StringBuilder();
        Route.Traveller traveller = trip.route().traveller();
        SeededRandom random = new SeededRandom(trip.start());
        double effort = random.between(0.93, 1.07);
        int surges = random.between(3, 9);
        double wobble = 0;
        int points = 0;
        int sum = 0;
        int most = 0;
        for (long at = trip.start(); at <= trip.end(); at = next(at, trip.end())) {
            double share = (double) (at - trip.start()) / (trip.end() - trip.start());
            double angle = 2 * Math.PI * surges * share;
            double metres = trip.route().length() * (share + SURGE * StrictMath.sin(angle) / (2 * Math.PI * surges));
            traveller.goTo(metres);
            wobble = wobble * 0.8 + random.nextGaussian() * 2;
            int rate = (int) Math.round(effort * heartRate(trip, at) + 4 * StrictMath.cos(angle - 1) + wobble);
            points++;
            sum += rate;
            most = Math.max(most, rate);
            track.append("<Trackpoint><Time>")
                    .append(Instant.ofEpochSecond(at))
                    .append("</Time><Position><LatitudeDegrees>")
                    .append(JsonFiles.rounded(traveller.lat()))
                    .append("</LatitudeDegrees><LongitudeDegrees>")
                    .append(JsonFiles.rounded(traveller.lon()))
                    .append("</LongitudeDegrees></Position><AltitudeMeters>")
                    .append(Math.round(traveller.altitude() + 2 * StrictMath.sin(metres / 700)))
                    .append("</AltitudeMeters><DistanceMeters>")
                    .append(Math.round(metres))
                    .append("</DistanceMeters><HeartRateBpm><Value>")
                    .append(rate)
                    .append("</Value></HeartRateBpm></Trackpoint>\n");
        }
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <TrainingCenterDatabase xmlns="http://www.garmin.com/xmlschemas/TrainingCenterDatabase/v2">
                <Activities><Activity Sport="%s"><Id>%s</Id><Lap StartTime="%2$s">
                <TotalTimeSeconds>%d</TotalTimeSeconds><DistanceMeters>%d</DistanceMeters><Calories>%d</Calories>
                <AverageHeartRateBpm><Value>%d</Value></AverageHeartRateBpm>
                <MaximumHeartRateBpm><Value>%d</Value></MaximumHeartRateBpm>
                <Intensity>Active</Intensity><TriggerMethod>Manual</TriggerMethod><Track>
                %s</Track></Lap></Activity></Activities>
                </TrainingCenterDatabase>
                """.formatted(
                isRide(trip) ? "Biking" : "Running",
                Instant.ofEpochSecond(trip.start()),
                trip.end() - trip.start(),
                Math.round(trip.route().length()),
                Math.round(
                        effort * trip.route().length() * (isRide(trip) ? KCAL_PER_METRE_RIDDEN : KCAL_PER_METRE_RUN)),
                sum / points,
                most,
                track);
    }

    /** The time of the next point. The last one is at the end. */
    private static long next(long at, long end) {
        return at < end ? Math.min(at + INTERVAL, end) : end + 1;
    }

    /** Beats a minute: it climbs while the person warms up, and a little all the way. */
    private static double heartRate(Trip trip, long at) {
        long done = at - trip.start();
        double steady = (isRide(trip) ? RIDING : RUNNING) + 10.0 * done / (trip.end() - trip.start());
        return steady - (steady - AT_REST) * StrictMath.exp(-done / WARMING_UP);
    }
}
