package datapunk.lake.warming;

/**
 * Identifies an answer for the warmer. Parts that a kind does not use are 0.
 *
 * @param user the owner's {@code shard_key}
 * @param z zoom of a tile; for {@link Kind#SPAN} the unit: 0 day, 1 week, 2 month, 3 year, 4 all time
 * @param x column of a tile; for a span its number: days since 1970, weeks since Monday 1969-12-29, months since the
 *     year 0, the year, or 0
 * @param y row of a tile
 * @param day UTC days since 1970
 */
public record QuestionKey(int user, Kind kind, int z, int x, int y, int day) {

    /** Kind of an answer. */
    public enum Kind {
        /** A tile of all time. */
        TILE,
        /** A tile of one day. */
        DAY_TILE,
        /** Everything about one day. */
        DAY,
        /** Sums over a period. */
        SPAN,
        /** Anything else; x and y are a hash. Requests are counted, but it is never prefetched. */
        OTHER,
        /** Any query of the web interface, identified by a hash like {@link #OTHER}, that can be prefetched. */
        PAGE
    }

    /** A tile of all time. */
    public static QuestionKey tile(int user, int z, int x, int y) {
        return new QuestionKey(user, Kind.TILE, z, x, y, 0);
    }

    /** A tile of one day. */
    public static QuestionKey dayTile(int user, int z, int x, int y, int day) {
        return new QuestionKey(user, Kind.DAY_TILE, z, x, y, day);
    }

    /** One day. */
    public static QuestionKey day(int user, int day) {
        return new QuestionKey(user, Kind.DAY, 0, 0, 0, day);
    }

    /**
     * Sums over a span.
     *
     * @param unit 0 day, 1 week, 2 month, 3 year, 4 all time
     * @param number number of the span, see {@link #x}
     */
    public static QuestionKey span(int user, int unit, int number) {
        return new QuestionKey(user, Kind.SPAN, unit, number, 0, 0);
    }

    /** Anything else. */
    public static QuestionKey other(int user, long hash) {
        return new QuestionKey(user, Kind.OTHER, 0, (int) (hash >>> 32), (int) hash, 0);
    }

    /**
     * Well distributed, and the same in every run, so that replays can be repeated exactly. The default hash of an enum
     * differs between runs.
     */
    @Override
    public int hashCode() {
        long h = ((user * 31L + kind.ordinal()) * 31 + z) * 0x9e3779b97f4a7c15L + ((long) x << 32 ^ y & 0xffffffffL);
        h = (h ^ h >>> 29) * 0xbf58476d1ce4e5b9L + day;
        h = (h ^ h >>> 32) * 0x94d049bb133111ebL;
        return (int) (h >>> 32);
    }

    /** Whether its answer is a tile. */
    public boolean isTile() {
        return kind == Kind.TILE || kind == Kind.DAY_TILE;
    }
}
