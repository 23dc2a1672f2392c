package datapunk.lake.embedding;

import java.nio.FloatBuffer;

/** How the vectors of a text's tokens become one vector. */
enum Pooling {
    /** The mean of all tokens. */
    MEAN,
    /** The first token. */
    CLS;

    /** Pools the rows of a matrix. */
    float[] apply(FloatBuffer rows, int dimensions) {
        float[] vector = new float[dimensions];
        int end = this == CLS ? dimensions : rows.limit();
        for (int row = 0; row < end; row += dimensions) {
            for (int i = 0; i < dimensions; i++) {
                vector[i] += rows.get(row + i);
            }
        }
        int count = end / dimensions;
        for (int i = 0; i < dimensions; i++) {
            vector[i] /= count;
        }
        return vector;
    }

    /** Scales a vector to length 1, in place. */
    static float[] normalise(float[] vector) {
        double squares = 0;
        for (float value : vector) {
            squares += (double) value * value;
        }
        if (squares == 0 || !Double.isFinite(squares)) {
            throw new IllegalArgumentException("its output is zero or not a number");
        }
        double length = Math.sqrt(squares);
        for (int i = 0; i < vector.length; i++) {
            vector[i] = (float) (vector[i] / length);
        }
        return vector;
    }
}
