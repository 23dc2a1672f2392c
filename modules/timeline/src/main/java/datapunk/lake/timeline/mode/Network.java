package datapunk.lake.timeline.mode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A classifier with one hidden layer of rectified linear units. Each unit is a row of weights that ends in its bias. */
public final class Network {
    private final double[][] hidden;
    private final double[][] output;

    /** A network with these weights, which it does not copy. */
    public Network(double[][] hidden, double[][] output) {
        this.hidden = hidden;
        this.output = output;
    }

    /** One network whose scores are the mean of those of several with the same inputs and classes. */
    public static Network mean(List<Network> members) {
        double[][] hidden =
                members.stream().flatMap(member -> Arrays.stream(member.hidden)).toArray(double[][]::new);
        double[][] output = new double[members.getFirst().output.length][hidden.length + 1];
        int offset = 0;
        for (Network member : members) {
            int units = member.hidden.length;
            for (int c = 0; c < output.length; c++) {
                for (int unit = 0; unit < units; unit++) {
                    output[c][offset + unit] = member.output[c][unit] / members.size();
                }
                output[c][hidden.length] += member.output[c][units] / members.size();
            }
            offset += units;
        }
        return new Network(hidden, output);
    }

    /** Reads what {@link #text} wrote. */
    public static Network parse(String text) {
        return new Network(rows(text, "hidden "), rows(text, "output "));
    }

    private static double[][] rows(String text, String prefix) {
        return text.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> Arrays.stream(line.substring(prefix.length()).split(" ", -1))
                        .mapToDouble(Double::parseDouble)
                        .toArray())
                .toArray(double[][]::new);
    }

    /** The weights, one unit per line. */
    public String text() {
        List<String> lines = new ArrayList<>();
        Arrays.stream(hidden).forEach(row -> lines.add("hidden " + text(row)));
        Arrays.stream(output).forEach(row -> lines.add("output " + text(row)));
        return String.join("\n", lines) + "\n";
    }

    private static String text(double[] row) {
        return Arrays.stream(row)
                .mapToObj(weight -> String.format(Locale.ROOT, "%.4f", weight))
                .collect(Collectors.joining(" "));
    }

    /** The activations of the hidden layer. */
    public double[] activations(double[] features) {
        double[] activations = apply(hidden, features);
        for (int i = 0; i < activations.length; i++) {
            activations[i] = Math.max(0, activations[i]);
        }
        return activations;
    }

    /** The negative logarithm of the probability of each class. */
    public double[] costs(double[] features) {
        return costsOf(activations(features));
    }

    /** The same, from the activations of the hidden layer. */
    public double[] costsOf(double[] activations) {
        double[] scores = apply(output, activations);
        double highest = Double.NEGATIVE_INFINITY;
        for (double score : scores) {
            highest = Math.max(highest, score);
        }
        double sum = 0;
        for (double score : scores) {
            sum += Math.exp(score - highest);
        }
        double normaliser = highest + Math.log(sum);
        for (int i = 0; i < scores.length; i++) {
            scores[i] = normaliser - scores[i];
        }
        return scores;
    }

    private static double[] apply(double[][] layer, double[] inputs) {
        double[] sums = new double[layer.length];
        for (int unit = 0; unit < layer.length; unit++) {
            double[] weights = layer[unit];
            double sum = weights[inputs.length];
            for (int i = 0; i < inputs.length; i++) {
                sum += weights[i] * inputs[i];
            }
            sums[unit] = sum;
        }
        return sums;
    }
}
