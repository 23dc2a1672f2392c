package datapunk.lake.timeline;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.timeline.Phone.Position;
import datapunk.lake.timeline.stated.StatedMove;
import datapunk.lake.timeline.stated.Statements;
import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** What somebody really did, to be recorded at any sampling rate. */
final class Itinerary {
    /** Far from any sea. */
    static final Position INLAND = new Position(12.361, 51.3305);

    static final long MINUTE = 60_000;

    /** A stay or a straight piece of travel. Times are UTC milliseconds. */
    record Part(long start, long end, Position from, Position to, boolean isRecorded) {
        boolean isStay() {
            return from.equals(to);
        }
    }

    final List<Part> parts = new ArrayList<>();
    private final Random random;
    private Position position;
    private long now;
    private double bearing;

    Itinerary(Random random, Position start) {
        this.random = random;
        position = start;
        bearing = random.nextDouble(2 * Math.PI);
        now = Instant.parse("2024-03-11T05:00:00Z").toEpochMilli() + random.nextInt(86_400) * 1000L;
    }

    static Timeline derive(Track track) {
        return derive(track, List.of(), List.of());
    }

    static Timeline derive(Track track, List<StatedMove> reported, List<Correction> corrections) {
        Habits habits = Habits.learn(List.of(track), corrections, Gazetteer.load());
        return Timeline.of(track, new Statements(List.of(), reported), corrections, habits, Gazetteer.load());
    }

    long now() {
        return now;
    }

    Position position() {
        return position;
    }

    Itinerary stay(double minutes) {
        return add(position, minutes * 60, true);
    }

    /** Travels in roughly one direction, with bends, at a speed in metres a second. */
    Itinerary travel(double metres, double speed) {
        int pieces = (int) Math.clamp(metres / 300, 1, 8);
        for (int i = 0; i < pieces; i++) {
            double heading = bearing + random.nextDouble(-0.6, 0.6);
            double length = metres / pieces;
            add(position.plus(length * Math.sin(heading), length * Math.cos(heading)), length / speed, true);
        }
        return this;
    }

    /** A random walk, bicycle ride or drive in a new direction. */
    Itinerary anyTravel() {
        bearing += random.nextDouble(-1, 1);
        return switch (random.nextInt(3)) {
            case 0 -> travel(random.nextDouble(300, 2500), random.nextDouble(1, 1.6));
            case 1 -> travel(random.nextDouble(1000, 8000), random.nextDouble(3.5, 6));
            default -> travel(random.nextDouble(2000, 25_000), random.nextDouble(8, 28));
        };
    }

    Itinerary goTo(Position to, double minutes) {
        return add(to, minutes * 60, true);
    }

    /** Records nothing for a time, and is somewhere else then. */
    Itinerary silence(double minutes, Position to) {
        return add(to, minutes * 60, false);
    }

    /** A position at a distance in the current direction. */
    Position ahead(double metres) {
        return position.plus(metres * Math.sin(bearing), metres * Math.cos(bearing));
    }

    private Itinerary add(Position to, double seconds, boolean isRecorded) {
        parts.add(new Part(now, now + Math.round(seconds) * 1000, position, to, isRecorded));
        now = parts.getLast().end;
        position = to;
        return this;
    }

    /** A point every so many seconds, each with an independent error of so many metres. */
    Track record(int seconds, double error) {
        Track track = new Track(1000);
        long time = parts.getFirst().start;
        for (Part part : parts) {
            time = part.isRecorded ? time : part.end;
            for (; time < part.end; time += seconds * 1000L) {
                double share = (double) (time - part.start) / (part.end - part.start);
                Position exact = new Position(
                        part.from.lon() + share * (part.to.lon() - part.from.lon()),
                        part.from.lat() + share * (part.to.lat() - part.from.lat()));
                add(track, time, exact.plus(error * random.nextGaussian(), error * random.nextGaussian()), 1.5 * error);
            }
        }
        return track;
    }

    static void add(Track track, long time, Position at, double accuracy) {
        track.add(
                time,
                Metres.longitude(at.lon() * 1e7),
                (int) Math.round(at.lat() * 1e7),
                accuracy,
                false,
                Double.NaN,
                Motion.UNKNOWN);
    }
}
