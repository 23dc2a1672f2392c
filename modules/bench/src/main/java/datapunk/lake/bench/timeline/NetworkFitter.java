package datapunk.lake.bench.timeline;

import datapunk.lake.timeline.mode.Network;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Fits a {@link Network} by stochastic gradient descent with weight decay. The same examples give the same weights. */
final class NetworkFitter {
    private static final double LEARNING_RATE = 0.02;
    private static final double DECAY = 3e-4;
    /** Noise on the standardised inputs, so that a few real routes are not learned by heart. */
    private static final double NOISE = 0.2;

    /** One input and the classes that count as right for it; a tram may be shown as a bus or a train. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared, and boxing would slow the fit down.
    record Example(double[] features, boolean[] right, double weight) {}

    private final Random random;
    private final int inputs;
    private final double[] means;
    private final double[] deviations;
    private final double[][] hidden;
    private final double[][] output;

    private NetworkFitter(List<Example> examples, int units, long seed) {
        random = new Random(seed);
        inputs = examples.getFirst().features.length;
        means = new double[inputs];
        deviations = new double[inputs];
        for (int i = 0; i < inputs; i++) {
            int input = i;
            double mean = examples.stream().mapToDouble(e -> e.features[input]).sum() / examples.size();
            double squares = examples.stream()
                    .mapToDouble(e -> Math.pow(e.features[input] - mean, 2))
                    .sum();
            means[i] = mean;
            deviations[i] = Math.max(0.15, Math.sqrt(squares / examples.size()));
        }
        hidden = randomLayer(units, inputs);
        output = randomLayer(examples.getFirst().right.length, units);
    }

    /** A network with so many hidden units, after so many examples, which are drawn by their weight. */
    static Network fit(List<Example> examples, int units, int draws, long seed) {
        NetworkFitter fitter = new NetworkFitter(examples, units, seed);
        double[] cumulative = examples.stream().mapToDouble(Example::weight).toArray();
        for (int i = 1; i < cumulative.length; i++) {
            cumulative[i] += cumulative[i - 1];
        }
        for (int draw = 0; draw < draws; draw++) {
            int at = Arrays.binarySearch(cumulative, fitter.random.nextDouble(cumulative[cumulative.length - 1]));
            double left = 1 - (double) draw / draws;
            fitter.learn(examples.get(at < 0 ? -at - 1 : at), LEARNING_RATE * left * left);
        }
        return fitter.forRawInputs();
    }

    private double[][] randomLayer(int units, int fanIn) {
        double[][] layer = new double[units][fanIn + 1];
        for (double[] weights : layer) {
            Arrays.setAll(weights, _ -> random.nextGaussian() / Math.sqrt(fanIn));
        }
        return layer;
    }

    private void learn(Example example, double rate) {
        double[] features = new double[inputs];
        Arrays.setAll(
                features,
                i -> (example.features[i] - means[i]) / deviations[i]
                        + NOISE * Math.sqrt(3) * random.nextDouble(-1, 1));
        Network network = new Network(hidden, output);
        double[] activations = network.activations(features);
        double[] costs = network.costsOf(activations);
        double right = 1e-12;
        for (int c = 0; c < costs.length; c++) {
            right += example.right[c] ? Math.exp(-costs[c]) : 0;
        }
        double[] errors = new double[hidden.length];
        for (int c = 0; c < costs.length; c++) {
            double error = Math.exp(-costs[c]) * (example.right[c] ? 1 - 1 / right : 1);
            for (int unit = 0; unit < errors.length; unit++) {
                errors[unit] += activations[unit] > 0 ? error * output[c][unit] : 0;
            }
            descend(output[c], activations, error, rate);
        }
        for (int unit = 0; unit < errors.length; unit++) {
            descend(hidden[unit], features, errors[unit], rate);
        }
    }

    private static void descend(double[] weights, double[] inputs, double error, double rate) {
        for (int i = 0; i < inputs.length; i++) {
            weights[i] -= rate * (error * inputs[i] + DECAY * weights[i]);
        }
        weights[inputs.length] -= rate * error;
    }

    /** Folds the standardisation of the inputs into the hidden layer, and rounds as the bundled files do. */
    private Network forRawInputs() {
        for (double[] weights : hidden) {
            for (int i = 0; i < inputs; i++) {
                weights[i] /= deviations[i];
                weights[inputs] -= weights[i] * means[i];
            }
        }
        return Network.parse(new Network(hidden, output).text());
    }
}
