package datapunk.lake.bench.timeline;

import datapunk.lake.bench.timeline.KnownLife.KnownMove;
import datapunk.lake.timeline.move.TravelMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A synthetic door-to-door trip, second by second: walks, waits and rides with traffic lights, jams, bus stops and
 * stations. It teaches the mode model the cities, vehicles and speeds that the few real routes lack.
 */
final class SimulatedTrip {
    /**
     * One second. Positions are metres from the start.
     *
     * @param mode null at the stays before and after the trip
     */
    record Second(
            double east,
            double north,
            double speed,
            @Nullable TravelMode mode,
            boolean isUnderground) {}

    private static final int STAY_SECONDS = 1200;

    /** Share of the junctions at which somebody turns round. */
    private static final double U_TURNS = 0.03;

    private final Random random;
    private final List<Second> seconds = new ArrayList<>();
    private final List<KnownMove> moves = new ArrayList<>();
    /** How congested the city is: a factor on all speeds in the streets. */
    private final double flow;

    private @Nullable TravelMode mode;
    private boolean isUnderground;
    private double east;
    private double north;
    private double speed;
    private double heading;
    /** The direction in which the traveller wants to get on. */
    private double bearing;

    SimulatedTrip(Random random) {
        this.random = random;
        flow = between(0.65, 1.15);
        bearing = between(0, 2 * Math.PI);
        heading = bearing;
        pause(STAY_SECONDS);
        double kind = random.nextDouble();
        if (random.nextDouble() < 0.08) {
            plain();
        } else if (kind < 0.12) {
            leg(TravelMode.WALK, () -> walk(spread(200, 4000)));
        } else if (kind < 0.16) {
            leg(TravelMode.RUN, () -> streets(spread(2000, 12_000), between(2.2, 4.2), 500, 0.12, 0.5));
        } else if (kind < 0.64) {
            ownVehicle(kind < 0.30);
        } else {
            transit();
        }
        mode = null;
        pause(STAY_SECONDS);
    }

    List<Second> seconds() {
        return seconds;
    }

    /** The legs, with times in milliseconds since the start. */
    List<KnownMove> moves() {
        return moves;
    }

    private void leg(TravelMode legMode, Runnable travel) {
        mode = legMode;
        int start = seconds.size();
        travel.run();
        moves.add(new KnownMove(1000L * start, 1000L * seconds.size(), Set.of(legMode), 0));
    }

    /** A line at constant speed, as route planners and apps that interpolate write it. Only its speed says anything. */
    private void plain() {
        double limit = spread(1, 70);
        double usual = limit * between(0.88, 1.12);
        TravelMode kind = usual < 2.1
                ? TravelMode.WALK
                : usual < 3.6
                        ? TravelMode.RUN
                        : usual < 7.3 ? TravelMode.CYCLE : usual < 42 ? TravelMode.CAR : TravelMode.TRAIN;
        double turns = chance(0.5) ? 0 : between(0, 0.8);
        leg(kind, () -> {
            for (int piece = random.nextInt(12); piece >= 0; piece--) {
                speed = limit;
                heading += chance(0.1) ? Math.PI : turns * random.nextGaussian();
                travel(limit * spread(120, 600), limit, limit, 1, 0);
            }
        });
    }

    private void ownVehicle(boolean isBicycle) {
        parkingWalk();
        if (isBicycle) {
            double cruise = chance(0.25) ? between(6, 9.5) : between(2.6, 6.5);
            boolean isTour = chance(cruise > 6.5 ? 0.4 : 0.1);
            double metres = cruise * (isTour ? spread(1200, 9000) : spread(150, 2400));
            leg(TravelMode.CYCLE, () -> streets(metres, cruise, isTour ? 1500 : 400, between(0.05, 0.4), 0.4));
        } else {
            leg(TravelMode.CAR, this::drive);
        }
        parkingWalk();
    }

    private void parkingWalk() {
        if (chance(0.4)) {
            leg(TravelMode.WALK, () -> walk(spread(30, 700)));
        }
    }

    private void drive() {
        streets(spread(50, 800), between(4, 9), 150, 0.1, 0.7);
        town(spread(400, 7000));
        if (chance(0.55)) {
            if (chance(0.75)) {
                motorway(spread(3000, chance(0.15) ? 350_000 : 60_000), between(16, 38));
            } else {
                streets(spread(4000, 40_000), between(16, 27), 2500, 0.15, 0.3);
            }
            town(spread(400, 7000));
        }
        streets(spread(50, 800), between(3, 9), 150, 0.1, 0.7);
    }

    private void town(double metres) {
        streets(metres, flow * between(10, 19), between(350, 900), between(0.2, 0.55), between(0.2, 0.45));
    }

    private void transit() {
        boolean isByTaxi = chance(0.1);
        if (isByTaxi) {
            leg(TravelMode.CAR, this::drive);
        }
        int rides = chance(0.3) ? 2 : 1;
        for (int i = 0; i < rides; i++) {
            boolean isBus = !isByTaxi && chance(0.52);
            double metres = (i == 0 && !isByTaxi) ? spread(80, 1200) : spread(30, 400);
            leg(TravelMode.WALK, () -> {
                boolean isIndoors = !isBus && chance(0.4);
                isUnderground = isIndoors && metres < 300;
                walk(metres);
                isUnderground = isIndoors;
                pause(spread(20, 800));
            });
            leg(isBus ? TravelMode.BUS : TravelMode.TRAIN, isBus ? this::bus : this::train);
        }
        leg(TravelMode.WALK, () -> walk(spread(80, 1200)));
        if (isByTaxi && chance(0.5)) {
            leg(TravelMode.CAR, this::drive);
        }
    }

    private void bus() {
        double cruise = flow * between(9, 15.5);
        double spacing = spread(300, 1100);
        int stops = (int) spread(2, 28);
        int express = chance(0.12) ? random.nextInt(stops) : -1;
        for (int stop = 0; stop < stops; stop++) {
            streets(spacing * between(0.6, 1.4), cruise, 450, between(0.2, 0.5), 0.13);
            pause(chance(0.85) ? between(10, 45) : 0);
            if (stop == express) {
                motorway(spread(3000, 25_000), between(14, 27));
            }
        }
    }

    private void train() {
        double kind = random.nextDouble();
        boolean isMetro = kind < 0.5;
        boolean isRegional = !isMetro && kind < 0.82;
        double spacing = isMetro ? spread(800, 3000) : isRegional ? spread(2500, 9000) : spread(15_000, 130_000);
        double cruise = isMetro ? between(14, 24) : isRegional ? between(21, 39) : spread(20, chance(0.3) ? 85 : 48);
        int stations = (int) (isMetro ? spread(2, 18) : isRegional ? spread(2, 14) : spread(1, 4));
        double tunnels = (isMetro && chance(0.6)) ? between(0.4, 1.1) : 0.03;
        double acceleration = isMetro ? between(0.5, 1) : isRegional ? between(0.25, 0.8) : between(0.1, 0.4);
        double radius = spread(800, 6000) * cruise / 20;
        for (int station = 0; station < stations; station++) {
            isUnderground = (chance(0.7) && station > 0) ? isUnderground : chance(tunnels);
            double left = spacing * between(0.55, 1.45);
            double limit = cruise * between(0.85, 1.05);
            while (left > 0) {
                double metres = Math.min(left, between(600, 2500));
                left -= metres;
                limit = (isMetro || chance(0.85)) ? limit : cruise * (chance(0.6) ? 1 : between(0.35, 0.9));
                double exit = Math.min(limit, Math.sqrt(2 * acceleration * left));
                travel(
                        metres,
                        limit,
                        exit,
                        acceleration,
                        (random.nextGaussian() + Math.sin(bearing - heading)) / radius / 2);
            }
            pause((isMetro || isRegional) ? between(25, 80) : spread(60, 480));
        }
        isUnderground = false;
    }

    private void motorway(double metres, double cruise) {
        double jams = chance(0.4) ? between(0.1, 0.5) * Math.min(1, 20_000 / metres) : 0;
        double unrest = between(0.02, 0.18);
        for (double left = metres; left > 0; ) {
            boolean isJam = chance(jams);
            double piece = isJam ? between(100, 700) : between(300, 1800);
            double limit = isJam ? between(2, 10) : cruise * (1 + unrest * between(-1.5, 1));
            heading += chance(0.02) ? between(-1.6, 1.6) : 0;
            travel(
                    piece,
                    limit,
                    (isJam && chance(0.4)) ? 0 : limit,
                    1,
                    (random.nextGaussian() + Math.sin(bearing - heading)) / 4000);
            left -= piece;
        }
    }

    private void walk(double metres) {
        double pace = between(0.7, 1.7);
        double stops = chance(0.25) ? 0.5 : 0.12;
        streets(metres, pace, 130, stops, 0.55);
    }

    /**
     * Follows streets from junction to junction.
     *
     * @param block mean metres between junctions
     * @param stops share of the junctions with a red light
     * @param turns share of the junctions with a turn
     */
    private void streets(double metres, double cruise, double block, double stops, double turns) {
        for (double left = metres; left > 0; ) {
            double piece = Math.min(left, block * between(0.3, 1.7));
            left -= piece;
            boolean isRed = chance(stops);
            boolean turnsHere = chance(turns);
            boolean isJam = cruise > 8 && mode != TravelMode.CYCLE && chance(0.5 * (1.15 - flow));
            double limit = cruise * (isJam ? between(0.2, 0.55) : between(0.82, 1.12));
            double exit = (isRed || left <= 0) ? 0 : turnsHere ? Math.min(limit, 5) : limit;
            travel(piece, limit, exit, mode == TravelMode.CAR ? 1.5 : 0.8, random.nextGaussian() / 3000);
            pause(isRed ? spread(5, cruise > 8 ? 70 / flow : 70) : 0);
            if (mode != TravelMode.BUS && random.nextDouble() < U_TURNS * (mode == TravelMode.CAR ? 0.3 : 1)) {
                heading += Math.PI;
                bearing += Math.PI;
            } else if (turnsHere) {
                bearing += 0.25 * random.nextGaussian();
                double side = Math.signum(Math.sin(bearing - heading) + 0.4 * random.nextGaussian());
                heading += side * between(0.9, 1.8);
            }
        }
    }

    /** Covers a distance, accelerating to a limit and braking in time for the speed at its end. */
    private void travel(double metres, double limit, double exit, double acceleration, double curvature) {
        for (double left = metres; left > 0; left -= speed) {
            double allowed = Math.min(limit, Math.sqrt(exit * exit + 2 * acceleration * left));
            speed = Math.max(0.3, Math.clamp(allowed, speed - 2 * acceleration, speed + acceleration));
            heading += curvature * speed;
            east += speed * Math.sin(heading);
            north += speed * Math.cos(heading);
            seconds.add(new Second(east, north, speed, mode, isUnderground));
        }
    }

    private void pause(double duration) {
        for (int i = 0; i < duration; i++) {
            speed = 0;
            seconds.add(new Second(east, north, 0, mode, isUnderground));
        }
    }

    private boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    private double between(double least, double most) {
        return least + (most - least) * random.nextDouble();
    }

    /** A value whose logarithm is evenly distributed. */
    private double spread(double least, double most) {
        return least * Math.pow(most / least, random.nextDouble());
    }
}
