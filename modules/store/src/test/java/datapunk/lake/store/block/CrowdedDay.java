package datapunk.lake.store.block;

import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Few points whose long attributes fill several rows of an hour, as tens of thousands of plain points would. */
public final class CrowdedDay {
    public static final long START = 18_000 * Fix.DAY + 9 * DaySlice.HOUR;
    private static final String HEAVY = "{\"note\":\"" + "x".repeat(60_000) + "\"}";
    private static final int NONE = Fix.ScaledMeasurements.NONE;

    private CrowdedDay() {}

    /** Points of two and a half hours. Many share their time, and some their whole key. */
    public static List<Fix> fixes(Random random, String feed, int n) {
        List<Fix> fixes = new ArrayList<>();
        for (int i = 0; i < n; i++) {
            var samples = new ActivitySamples.Packer();
            for (int k = random.nextInt(3) * 20; k > 0; k--) {
                samples.candidate("STILL", k);
                samples.sample(1000L * k);
            }
            fixes.add(new Fix(
                    Feed.measured(feed),
                    START + random.nextInt(150) * 60_000L,
                    134_000_000 + random.nextInt(3) * 1000,
                    525_000_000,
                    0,
                    new Fix.ScaledMeasurements(1000 * random.nextInt(3), NONE, 7, NONE, NONE),
                    0,
                    0,
                    samples.take(),
                    random.nextInt(5) == 0 ? null : HEAVY,
                    0,
                    0));
        }
        return fixes;
    }
}
