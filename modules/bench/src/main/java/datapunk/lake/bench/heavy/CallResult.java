package datapunk.lake.bench.heavy;

/**
 * The response to one call.
 *
 * @param status the HTTP status, its equivalent for a tool's error, or {@link #INCOMPLETE}
 * @param digest identifies the body, apart from the lake's generation
 * @param problem the start of the error, or empty
 */
record CallResult(ReadCall call, int status, long millis, long bytes, String digest, String problem) {
    /** No response arrived, or its body was cut off. */
    static final int INCOMPLETE = 0;

    boolean isSuccess() {
        return status / 100 == 2;
    }

    boolean isFailure() {
        return status == INCOMPLETE || status >= 500;
    }

    boolean isRefusal() {
        return !isSuccess() && !isFailure();
    }

    String describe() {
        return call.formatTarget() + ": " + status + " " + problem;
    }
}
