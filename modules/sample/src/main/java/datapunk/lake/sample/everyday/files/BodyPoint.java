package datapunk.lake.sample.everyday.files;

/** One data point of Google Fit. Times are seconds since 1970, and the value of sleep is its phase. */
public record BodyPoint(Type type, long start, long end, double value) {
    public static final int AWAKE = 1;
    public static final int ASLEEP = 2;
    public static final int LIGHT = 4;
    public static final int DEEP = 5;
    public static final int REM = 6;

    /** What is measured. */
    public enum Type {
        STEPS,
        HEART_RATE,
        WEIGHT,
        SLEEP
    }
}
