package datapunk.lake.timeline.move;

import datapunk.lake.timeline.route.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the modes of all rides of one route together. People change between buses and trains, but whoever is running,
 * cycling or driving mostly goes on that way after a short walk.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals only index arrays in memory.
final class RideSequence {
    /** Costs of a change: between buses and trains, from or to one's own vehicle, and with no walk between. */
    private static final double TRANSFER = 0.3;

    private static final double OTHER_VEHICLE = 1.5;
    private static final double WITHOUT_WALK = 5;
    /**
     * A shorter walk between two parts of one run, bicycle ride or drive is a pause in it: seconds and metres. A longer
     * halt is a stay.
     */
    private static final double PAUSE_SECONDS = 600;

    private static final double PAUSE_METRES = 200;

    /** A part of the route, with the cost of each {@link TravelMode}; infinite if it is ruled out. */
    record Part(Route route, List<Double> costs) {}

    /**
     * The best choice up to a part.
     *
     * @param vehicle the last mode other than walking
     */
    private record Choice(
            @Nullable Choice before, Leg leg, @Nullable TravelMode vehicle, double cost) {}

    private RideSequence() {}

    /** The legs in order. A part whose every mode is ruled out has none. */
    static List<Leg> legs(List<Part> parts) {
        List<Choice> choices = List.of();
        for (Part part : parts) {
            List<Choice> next = follow(choices, part);
            choices = next.isEmpty() ? choices : next;
        }
        List<Leg> chosen = new ArrayList<>();
        for (Choice c = choices.stream()
                        .min(Comparator.comparingDouble(Choice::cost))
                        .orElse(null);
                c != null;
                c = c.before) {
            chosen.add(c.leg);
        }
        return withoutPauses(chosen.reversed());
    }

    /** The best choice for each last vehicle. */
    private static List<Choice> follow(List<Choice> choices, Part part) {
        @Nullable Choice[] best = new @Nullable Choice[TravelMode.values().length];
        for (TravelMode mode : TravelMode.values()) {
            double own = part.costs.get(mode.ordinal());
            if (Double.isInfinite(own)) {
                continue;
            }
            Leg leg = new Leg(part.route, mode);
            Stream<Choice> candidates = choices.isEmpty()
                    ? Stream.of(new Choice(null, leg, mode == TravelMode.WALK ? null : mode, own))
                    : choices.stream()
                            .map(before -> new Choice(
                                    before,
                                    leg,
                                    mode == TravelMode.WALK ? before.vehicle : mode,
                                    before.cost + own + change(before, mode)));
            candidates.forEach(choice -> {
                int slot = choice.vehicle == null ? 0 : choice.vehicle.ordinal();
                Choice known = best[slot];
                best[slot] = known == null || choice.cost < known.cost ? choice : known;
            });
        }
        List<Choice> found = new ArrayList<>();
        for (Choice choice : best) {
            if (choice != null) {
                found.add(choice);
            }
        }
        return found;
    }

    private static double change(Choice before, TravelMode mode) {
        if (mode == TravelMode.WALK || before.vehicle == null || before.vehicle == mode) {
            return 0;
        }
        if (before.leg.mode() != TravelMode.WALK) {
            return WITHOUT_WALK;
        }
        return isPublic(before.vehicle) && isPublic(mode) ? TRANSFER : OTHER_VEHICLE;
    }

    /** The length of a walk without the noise of its points, which adds up during a halt. */
    private static double measure(Route walk) {
        return Math.min(walk.metres(), UsualModes.UNKNOWN.metres(walk, TravelMode.WALK));
    }

    private static boolean isPublic(TravelMode mode) {
        return mode.compareTo(TravelMode.BUS) >= 0;
    }

    private static List<Leg> withoutPauses(List<Leg> legs) {
        List<Leg> joined = new ArrayList<>();
        for (int i = 0; i < legs.size(); i++) {
            Leg leg = legs.get(i);
            TravelMode around = i > 0
                            && i + 1 < legs.size()
                            && legs.get(i - 1).mode() == legs.get(i + 1).mode()
                    ? legs.get(i - 1).mode()
                    : leg.mode();
            boolean isPause = leg.mode() == TravelMode.WALK
                    && !isPublic(around)
                    && leg.route().seconds() < PAUSE_SECONDS
                    && measure(leg.route()) < PAUSE_METRES;
            Leg.append(joined, isPause ? new Leg(leg.route(), around) : leg);
        }
        return joined;
    }
}
