package datapunk.lake.warming.model;

/** Collects the features of one candidate. The object is reused for all candidates. */
public final class Example {
    private static final int MAX_FEATURES = 40;

    private final char[] features = new char[MAX_FEATURES];
    private int count;
    private double offset;

    /** Removes all features except the bias. */
    public void clear() {
        count = 1;
        features[0] = Ftrl.BIAS;
        offset = 0;
    }

    /** Sets the probability of this example for a model that has learned nothing and has a prior of one half. */
    public void setPrior(double prior) {
        offset = Math.log(prior / (1 - prior));
    }

    /** What is added to the weights of the features. */
    public double offset() {
        return offset;
    }

    /** Adds a feature. @param field its number, 1 to 127 @param value its step, or a combination of several steps */
    public void add(int field, int value) {
        int h = (field * 0x9E3779B1) ^ (value * 0x85EBCA6B);
        h = (h ^ h >>> 15) * 0x2C1B3C6D;
        h ^= h >>> 13;
        int f = (h & 0x7FFFFFFF) % (Ftrl.SIZE - 1) + 1;
        for (int i = 1; i < count; i++) {
            if (features[i] == f) {
                return;
            }
        }
        features[count++] = (char) f;
    }

    /** Adds a combination of two steps. */
    public void add(int field, int a, int b) {
        add(field, a * 1009 + b + 1);
    }

    /** Adds a combination of three steps. */
    public void add(int field, int a, int b, int c) {
        add(field, (a * 1009 + b) * 1009 + c + 1);
    }

    /** The features; only the first {@link #count} are valid. */
    public char[] features() {
        return features;
    }

    /** Number of features. */
    public int count() {
        return count;
    }
}
