package datapunk.lake.cache.admin;

import datapunk.lake.bus.cache.RegionStatus;
import datapunk.lake.bus.cache.WarmerStatus;
import datapunk.lake.cache.memory.DisplayText;
import datapunk.lake.cache.memory.RequestHistory;
import java.util.List;
import java.util.Locale;

/** Sums up the state of the cache in one sentence. */
final class CacheVerdict {
    /** With fewer requests, a percentage would mislead. */
    private static final long MIN_REQUESTS = 20;

    private CacheVerdict() {}

    static String of(RequestHistory.HourTotals hour, List<RegionStatus> regions, WarmerStatus warmer) {
        return cache(hour, regions) + ". " + warming(warmer) + ".";
    }

    private static String cache(RequestHistory.HourTotals hour, List<RegionStatus> regions) {
        if (hour.requests() >= MIN_REQUESTS) {
            return String.format(
                    Locale.ROOT,
                    "The cache served %.0f%% of %,d requests in the last hour and saved %s of database time",
                    100.0 * hour.hits() / hour.requests(),
                    hour.requests(),
                    DisplayText.seconds(hour.savedMillis() / 1_000));
        }
        long requests = regions.stream().mapToLong(r -> r.reads().requests()).sum();
        long misses = regions.stream().mapToLong(r -> r.reads().misses()).sum();
        double saved = regions.stream()
                .mapToDouble(r -> r.loads().databaseSecondsSaved())
                .sum();
        return requests < MIN_REQUESTS
                ? "Not enough requests yet to evaluate the cache"
                : String.format(
                        Locale.ROOT,
                        "Few requests in the last hour. Since startup, the cache has served %.0f%% of %,d requests"
                                + " and saved %s of database time",
                        100.0 * (requests - misses) / requests,
                        requests,
                        DisplayText.seconds(saved));
    }

    private static String warming(WarmerStatus warmer) {
        return switch (warmer.state()) {
            case OFF -> "Cache warming is off";
            case PAUSED -> "Cache warming is paused";
            case RESTING -> "Cache warming is suspended because it did not help";
            case ON -> gain(warmer.control());
        };
    }

    private static String gain(WarmerStatus.Control control) {
        if (control.gainPp().isEmpty()) {
            return "Not enough data yet to evaluate cache warming";
        }
        double points = control.gainPp().getAsDouble();
        String figure = String.format(Locale.ROOT, "%+.1f percentage points", points);
        return points >= 2
                ? "Cache warming improves the hit ratio: " + figure
                : "Cache warming has little effect: " + figure;
    }
}
