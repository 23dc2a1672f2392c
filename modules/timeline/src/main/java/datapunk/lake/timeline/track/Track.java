package datapunk.lake.timeline.track;

import java.util.Arrays;
import java.util.BitSet;

/** Fixes of a person in the order of time, as columns. */
public final class Track {
    private static final double RADIANS_PER_E7 = Math.PI / 180 / 1e7;
    /** When a device is silent for longer, nobody knows what happened; seconds. */
    public static final double SILENCE = 36 * 3600;

    private static final double USUAL_ACCURACY = 25;
    private static final long DAY = 86_400_000;
    private static final Motion[] MOTIONS = Motion.values();

    private long[] time;
    private int[] lon;
    private int[] lat;
    private float[] sigma;
    private float[] cos;
    private float[] speed;
    private byte[] motion;
    private boolean[] coarse;
    private short[] device;
    private int size;
    private final short ownDevice;

    /** An empty track of the person's own device with room for this many fixes; it grows when there are more. */
    public Track(int capacity) {
        this(capacity, 0);
    }

    /** An empty track of another device. @param device any number that is the device's own, 1 to 32767 */
    public Track(int capacity, int device) {
        ownDevice = (short) device;
        resize(Math.max(16, capacity));
    }

    private void resize(int capacity) {
        time = size == 0 ? new long[capacity] : Arrays.copyOf(time, capacity);
        lon = size == 0 ? new int[capacity] : Arrays.copyOf(lon, capacity);
        lat = size == 0 ? new int[capacity] : Arrays.copyOf(lat, capacity);
        sigma = size == 0 ? new float[capacity] : Arrays.copyOf(sigma, capacity);
        cos = size == 0 ? new float[capacity] : Arrays.copyOf(cos, capacity);
        speed = size == 0 ? new float[capacity] : Arrays.copyOf(speed, capacity);
        motion = size == 0 ? new byte[capacity] : Arrays.copyOf(motion, capacity);
        coarse = size == 0 ? new boolean[capacity] : Arrays.copyOf(coarse, capacity);
        device = size == 0 ? new short[capacity] : Arrays.copyOf(device, capacity);
    }

    /**
     * Adds a fix that is not older than the last one.
     *
     * @param millis UTC milliseconds
     * @param lonE7 longitude, 1e-7 degrees
     * @param latE7 latitude, 1e-7 degrees
     * @param accuracy radius in which the device probably was, metres; NaN if unknown
     * @param isCell whether only a cell tower was known
     * @param metresPerSecond speed over ground; NaN if unknown
     */
    public void add(
            long millis, int lonE7, int latE7, double accuracy, boolean isCell, double metresPerSecond, Motion doing) {
        if (size == time.length) {
            resize(time.length * 2);
        }
        boolean isCoarse = isCell || accuracy > 400;
        double known = Double.isNaN(accuracy) ? USUAL_ACCURACY : accuracy;
        time[size] = millis;
        lon[size] = lonE7;
        lat[size] = latE7;
        coarse[size] = isCoarse;
        sigma[size] = (float) (isCoarse ? Math.max(300, known) : Math.max(12, 0.7 * known));
        cos[size] = (float) Math.cos(latE7 * RADIANS_PER_E7);
        speed[size] = (float) metresPerSecond;
        motion[size] = (byte) doing.ordinal();
        device[size] = ownDevice;
        size++;
    }

    /** Adds the fixes of a later day (days since 1970, UTC) of another track. */
    void addDay(Track other, int day) {
        add(other, other.firstFrom(day * DAY), other.firstFrom((day + 1) * DAY));
    }

    /** Adds some fixes of another track. @param end the one after the last */
    void add(Track other, int first, int end) {
        while (size + end - first > time.length) {
            resize(time.length * 2);
        }
        System.arraycopy(other.time, first, time, size, end - first);
        System.arraycopy(other.lon, first, lon, size, end - first);
        System.arraycopy(other.lat, first, lat, size, end - first);
        System.arraycopy(other.sigma, first, sigma, size, end - first);
        System.arraycopy(other.cos, first, cos, size, end - first);
        System.arraycopy(other.speed, first, speed, size, end - first);
        System.arraycopy(other.motion, first, motion, size, end - first);
        System.arraycopy(other.coarse, first, coarse, size, end - first);
        System.arraycopy(other.device, first, device, size, end - first);
        size += end - first;
    }

    /** Says what the person was doing during the last fixes, where no device has said it. */
    void wasDoing(Motion doing, int fixes) {
        for (int i = size - fixes; i < size; i++) {
            motion[i] = motion[i] == 0 ? (byte) doing.ordinal() : motion[i];
        }
    }

    /** Adds one fix of another track, with the given activity. */
    public void add(Track other, int fix, Motion doing) {
        add(other, fix, fix + 1);
        motion[size - 1] = (byte) doing.ordinal();
    }

    /** This track without the given fixes. */
    public Track without(BitSet fixes) {
        if (fixes.isEmpty()) {
            return this;
        }
        Track kept = new Track(size - fixes.cardinality());
        for (int first = fixes.nextClearBit(0); first < size; ) {
            int end = fixes.nextSetBit(first) < 0 ? size : fixes.nextSetBit(first);
            kept.add(this, first, end);
            first = fixes.nextClearBit(end);
        }
        return kept;
    }

    /** Metres to the east from one fix to another. */
    public double east(int from, int to) {
        return Metres.turn(lon[from], lon[to]) * cos[from] * Metres.PER_E7;
    }

    /** Metres to the north from one fix to another. */
    public double north(int from, int to) {
        return ((double) lat[to] - lat[from]) * Metres.PER_E7;
    }

    /** Number of fixes. */
    public int size() {
        return size;
    }

    /** Time of a fix, UTC milliseconds. */
    public long time(int fix) {
        return time[fix];
    }

    /** Longitude, 1e-7 degrees. */
    public int lon(int fix) {
        return lon[fix];
    }

    /** Latitude, 1e-7 degrees. */
    public int lat(int fix) {
        return lat[fix];
    }

    /** Standard deviation of a position, metres. */
    public double sigma(int fix) {
        return sigma[fix];
    }

    /** Whether a position is only known to some hundred metres. */
    public boolean isCoarse(int fix) {
        return coarse[fix];
    }

    /** Speed over ground as the device stated it, metres a second; NaN if it did not. */
    public double speed(int fix) {
        return speed[fix];
    }

    /** What the phone thought its owner was doing. */
    public Motion motion(int fix) {
        return MOTIONS[motion[fix]];
    }

    /** Number of the device that recorded a fix; 0 for the person's own. */
    int device(int fix) {
        return device[fix];
    }

    /** The first fix at a time (UTC milliseconds) or later; {@link #size} if there is none. */
    public int firstFrom(long millis) {
        return firstFrom(millis, 0, size);
    }

    /** The same among some fixes. @param end the one after the last */
    public int firstFrom(long millis, int from, int end) {
        int at = Arrays.binarySearch(time, from, end, millis);
        int first = at < 0 ? -at - 1 : at;
        while (first > from && time[first - 1] == millis) {
            first--;
        }
        return first;
    }

    /** Whether a fix has exactly the position of the one before: then the device did not look where it was. */
    public boolean isRepeated(int fix) {
        return fix > 0 && lon[fix] == lon[fix - 1] && lat[fix] == lat[fix - 1];
    }

    /** Metres between two fixes. */
    public double metres(int a, int b) {
        return Metres.between(lon[a], lat[a], lon[b], lat[b], cos[a]);
    }

    /** Metres between a fix and a position in 1e-7 degrees. */
    public double metresTo(int fix, double toLon, double toLat) {
        return Metres.between(lon[fix], lat[fix], toLon, toLat, cos[fix]);
    }

    /** Seconds from one fix to another. */
    public double seconds(int from, int to) {
        return (time[to] - time[from]) / 1000.0;
    }
}
