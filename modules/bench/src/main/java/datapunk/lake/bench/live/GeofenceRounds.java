package datapunk.lake.bench.live;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;

/** Sends the same points to an account without geofences and to one with them, in alternating order. */
public record GeofenceRounds(SendingAccount without, SendingAccount with, Consumer<String> progress) {
    private static final int WARM_UP_ROUNDS = 2;
    private static final int PAUSE_MILLIS = 1000;

    /**
     * What the geofences cost.
     *
     * @param overhead the share of throughput that is lost, over all rounds
     * @param standardError of the overhead, from its spread between the rounds
     */
    public record Cost(double perSecondWithout, double perSecondWith, double overhead, double standardError) {}

    /**
     * Measures an even number of rounds, after a warm-up.
     *
     * @param points of each phone in each round
     * @param batch points per request
     */
    public Cost measure(int rounds, int points, int batch) throws IOException, InterruptedException {
        double secondsWithout = 0;
        double secondsWith = 0;
        double[] overheads = new double[rounds];
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            boolean withFirst = round % 2 == 0;
            double first = takeTurn(withFirst ? with : without, points, batch);
            double second = takeTurn(withFirst ? without : with, points, batch);
            if (round >= 0) {
                secondsWith += withFirst ? first : second;
                secondsWithout += withFirst ? second : first;
                overheads[round] = 1 - (withFirst ? second / first : first / second);
                progress.accept(String.format(
                        Locale.ROOT,
                        "round %d of %d: %.2f s with geofences, %.2f s without",
                        round + 1,
                        rounds,
                        withFirst ? first : second,
                        withFirst ? second : first));
            }
        }
        double sent = (double) rounds * points * with.phones().size();
        return new Cost(
                sent / secondsWithout,
                sent / secondsWith,
                1 - secondsWithout / secondsWith,
                computeStandardError(overheads));
    }

    /** The pause lets the lake finish what it derives from the other account's points. */
    private static double takeTurn(SendingAccount account, int points, int batch)
            throws IOException, InterruptedException {
        account.lake().pause(PAUSE_MILLIS);
        return account.send(points, batch);
    }

    private static double computeStandardError(double[] values) {
        double mean = Arrays.stream(values).average().orElseThrow();
        double squares = Arrays.stream(values)
                .map(value -> (value - mean) * (value - mean))
                .sum();
        return Math.sqrt(squares / (values.length - 1) / values.length);
    }
}
