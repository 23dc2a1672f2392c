package datapunk.lake.timeline.move;

import java.util.Arrays;
import java.util.stream.IntStream;

/** The positions of a way in order, 1e-7 degrees, and when somebody was there. */
public final class Path {
    /** No position is known. */
    public static final Path NONE = new Path(new int[0], new int[0]);

    private final int[] lonLats;
    private final int[] seconds;

    private Path(int[] lonLats, int[] seconds) {
        this.lonLats = lonLats;
        this.seconds = seconds;
    }

    /** A path through these positions: longitude, latitude, longitude, latitude … */
    public static Path of(int... lonLats) {
        return new Path(lonLats.clone(), new int[0]);
    }

    /** The same path, with the time of each position: seconds since the beginning of the move. */
    public Path at(int[] newSeconds) {
        return new Path(lonLats, newSeconds.clone());
    }

    /** The same path for a move that begins earlier by some seconds. */
    Path later(long difference) {
        return at(Arrays.stream(seconds).map(s -> (int) (s + difference)).toArray());
    }

    /** This path and one that starts where it ends. */
    Path followedBy(Path next) {
        return new Path(
                IntStream.concat(
                                Arrays.stream(lonLats),
                                Arrays.stream(next.lonLats).skip(2))
                        .toArray(),
                IntStream.concat(
                                Arrays.stream(seconds),
                                Arrays.stream(next.seconds).skip(1))
                        .toArray());
    }

    /** Longitude, latitude, longitude, latitude … */
    public int[] lonLats() {
        return lonLats.clone();
    }

    /** For each position the seconds since the beginning of the move; empty if they are not known. */
    public int[] seconds() {
        return seconds.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Path path
                && Arrays.equals(path.lonLats, lonLats)
                && Arrays.equals(path.seconds, seconds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(lonLats);
    }

    @Override
    public String toString() {
        return Arrays.toString(lonLats);
    }
}
