package datapunk.lake.cache.shadow;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Advises another policy for a region, if that would clearly do better. */
public final class PolicyAdvice {
    /** With fewer requests for sampled keys there is no advice. */
    private static final long MIN_REQUESTS = 1_000;

    private static final double MIN_HIT_GAIN = 0.02;
    private static final double MIN_TIME_GAIN = 0.05;

    private PolicyAdvice() {}

    /** Advice for a region that runs with this policy. */
    public static Optional<String> of(String current, List<ShadowStats> all) {
        Optional<ShadowStats> own =
                all.stream().filter(s -> s.policy().equals(current)).findAny();
        return own.filter(s -> s.requests() >= MIN_REQUESTS)
                .flatMap(now -> all.stream()
                        .filter(other -> isBetter(now, other))
                        .max(Comparator.comparingDouble(ShadowStats::savedMillis))
                        .map(best -> sentence(now, best)));
    }

    /**
     * Whether the other policy clearly improves either database time or hit ratio, without making the other one worse.
     */
    private static boolean isBetter(ShadowStats now, ShadowStats other) {
        double points = points(now, other);
        double time = time(now, other);
        double noise = 2 * Math.sqrt(ratio(now) * (1 - ratio(now)) / now.requests());
        return time >= MIN_TIME_GAIN && points > -MIN_HIT_GAIN
                || points >= Math.max(MIN_HIT_GAIN, noise) && time > -0.01;
    }

    private static double ratio(ShadowStats stats) {
        return stats.hitRatio().orElse(0);
    }

    private static double points(ShadowStats now, ShadowStats other) {
        return ratio(other) - ratio(now);
    }

    /** Share of the current database time that the other policy would save. */
    private static double time(ShadowStats now, ShadowStats other) {
        double spent = now.costMillis() - now.savedMillis();
        return spent <= 0 ? 0 : (other.savedMillis() - now.savedMillis()) / spent;
    }

    private static String sentence(ShadowStats now, ShadowStats best) {
        double time = time(now, best);
        return String.format(
                Locale.ROOT,
                "%s would serve %.1f%% of requests from memory instead of %.1f%% and need %.0f%% %s database"
                        + " time (based on %,d requests for a sample of keys).",
                best.policy(),
                ratio(best) * 100,
                ratio(now) * 100,
                Math.abs(time) * 100,
                time >= 0 ? "less" : "more",
                now.requests());
    }
}
