package datapunk.lake.timeline.move;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.timeline.route.Route;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Everything besides the points that decides travel modes.
 *
 * @param disabled the modes that the user turned off
 * @param routes the rides whose mode the user corrected, oldest first
 */
public record Preferences(ModeModel model, UsualModes usual, Set<TravelMode> disabled, List<CorrectedRoute> routes) {
    /** The preferences under these corrections. Routes whose correction was undone do not count. */
    public static Preferences of(
            ModeModel model, UsualModes usual, List<CorrectedRoute> routes, List<Correction> corrections) {
        Set<TravelMode> disabled = EnumSet.noneOf(TravelMode.class);
        for (Correction correction : corrections) {
            if (correction instanceof Correction.DisableMode(String mode)) {
                disabled.add(TravelMode.ofCode(mode));
            }
        }
        List<CorrectedRoute> current = corrections.stream()
                .flatMap(correction -> routes.stream().filter(route -> route.isFrom(correction)))
                .toList();
        return new Preferences(model, usual, disabled, current);
    }

    /** Whether a mode may be inferred for a route. */
    boolean allows(TravelMode mode, Route route) {
        return !disabled.contains(mode) && mode.isPossible(usual.metres(route, mode), route.seconds());
    }

    /** The mode that the user last set for the same route. */
    Optional<TravelMode> corrected(Route route) {
        for (int i = routes.size() - 1; i >= 0; i--) {
            if (routes.get(i).matches(route)) {
                return Optional.of(routes.get(i).mode()).filter(mode -> allows(mode, route));
            }
        }
        return Optional.empty();
    }
}
