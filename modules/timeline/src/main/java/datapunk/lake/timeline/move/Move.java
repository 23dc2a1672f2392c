package datapunk.lake.timeline.move;

/**
 * A way between two stays, or the part of it with one vehicle.
 *
 * @param start UTC milliseconds
 * @param end UTC milliseconds
 * @param metres metres travelled, longer than the straight lines between the fixes
 * @param fixes how many fixes tell of it
 * @param isCorrected whether the person themselves says so
 * @param path where it went
 * @param detail the vehicle or activity within the mode, such as {@code subway}; empty if unknown
 */
public record Move(
        long start, long end, TravelMode mode, int metres, int fixes, boolean isCorrected, Path path, String detail) {
    /** A move without a detail. */
    public Move(long start, long end, TravelMode mode, int metres, int fixes, boolean isCorrected, Path path) {
        this(start, end, mode, metres, fixes, isCorrected, path, "");
    }

    /** A move whose path does not matter. */
    public Move(long start, long end, TravelMode mode, int metres, int fixes) {
        this(start, end, mode, metres, fixes, false, Path.NONE);
    }

    /** The same move with the mode that the person says it was. */
    public Move by(TravelMode right) {
        return new Move(start, end, right, metres, fixes, true, path, right == mode ? detail : "");
    }

    /** The same move with another vehicle or activity within its mode. */
    public Move withDetail(String newDetail) {
        return new Move(start, end, mode, metres, fixes, isCorrected, path, newDetail);
    }

    /** The same move at other times. */
    public Move during(long newStart, long newEnd) {
        return new Move(
                newStart, newEnd, mode, metres, fixes, isCorrected, path.later((start - newStart) / 1000), detail);
    }

    /** The same move with the distance that a source reports. */
    public Move ofLength(int newMetres) {
        return new Move(start, end, mode, newMetres, fixes, isCorrected, path, detail);
    }

    /** This move and the next as one. @param like the move whose mode it gets */
    Move followedBy(Move next, Move like) {
        Path whole = path.followedBy(next.path.later((next.start - start) / 1000));
        int length = (int) Math.min(Integer.MAX_VALUE, (long) metres + next.metres);
        return new Move(start, next.end, like.mode, length, fixes + next.fixes, false, whole, like.detail);
    }

    /** The same move without the times of its path. */
    public Move untimed() {
        return new Move(start, end, mode, metres, fixes, isCorrected, Path.of(path.lonLats()), detail);
    }
}
