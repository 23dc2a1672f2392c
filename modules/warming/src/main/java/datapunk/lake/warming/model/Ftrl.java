package datapunk.lake.warming.model;

import java.nio.ByteBuffer;

/**
 * Logistic regression over hashed features that learns one example at a time: FTRL-proximal. Each weight has a learning
 * rate of its own that shrinks as the weight gathers evidence, and stays exactly 0 until the evidence exceeds λ₁, so
 * that accidental hits of rare features have no effect. Weights are computed from two sums when they are needed. This
 * takes 2 × 4 bytes per feature, and no examples are stored.
 *
 * <p>McMahan et al.: Ad Click Prediction: a View from the Trenches, KDD 2013.
 */
public final class Ftrl {
    /** Number of weights; features are hashed into them. */
    public static final int SIZE = 1 << 15;

    /** Feature that every example should have. Its weight starts at the prior instead of 0. */
    public static final int BIAS = 0;

    private static final double ALPHA = .08;
    private static final double BETA = 1;
    private static final double L1 = .3;
    private static final double L2 = 1;

    private final float[] z = new float[SIZE];
    private final float[] n = new float[SIZE];

    /** A model that predicts {@code prior} for everything. */
    public Ftrl(double prior) {
        double weight = Math.log(prior / (1 - prior));
        z[BIAS] = (float) -(weight * (BETA / ALPHA + L2) + Math.copySign(L1, weight));
    }

    /**
     * Probability of an example with these features, each present once.
     *
     * @param count number of valid features in the array
     * @param offset log odds that are added to the weights
     */
    public double predict(char[] features, int count, double offset) {
        double sum = offset;
        for (int i = 0; i < count; i++) {
            sum += weight(features[i]);
        }
        return 1 / (1 + Math.exp(-sum));
    }

    /** The weight of a feature. */
    public double weight(int feature) {
        double sum = z[feature];
        double size = Math.abs(sum);
        if (size <= L1) {
            return 0;
        }
        double rate = (BETA + Math.sqrt(n[feature])) / ALPHA + L2;
        return (sum > 0 ? L1 - size : size - L1) / rate;
    }

    /** Learns from an example. @return the probability it predicted before learning */
    public double learn(char[] features, int count, double offset, boolean label) {
        double p = predict(features, count, offset);
        double gradient = p - (label ? 1 : 0);
        double square = gradient * gradient;
        for (int i = 0; i < count; i++) {
            int f = features[i];
            double sigma = (Math.sqrt(n[f] + square) - Math.sqrt(n[f])) / ALPHA;
            z[f] += (float) (gradient - sigma * weight(f));
            n[f] += (float) square;
        }
        return p;
    }

    /** Bytes that {@link #write} takes. */
    public static int bytes() {
        return SIZE * 8;
    }

    /** Writes all weights. */
    public void write(ByteBuffer out) {
        out.asFloatBuffer().put(z).put(n);
        out.position(out.position() + bytes());
    }

    /** Reads weights that were written. */
    public void read(ByteBuffer in) {
        in.asFloatBuffer().get(z).get(n);
        in.position(in.position() + bytes());
    }
}
