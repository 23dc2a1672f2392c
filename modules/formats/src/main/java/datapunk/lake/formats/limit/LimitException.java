package datapunk.lake.formats.limit;

import java.io.Serial;

/** An item exceeds a limit, although it may be intact. Whoever has begun to read the item catches this. */
public final class LimitException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** The limit completes a sentence, as in {@code 50 passes in a bundle}. */
    public LimitException(String limit) {
        super("The limit is " + limit + ".", null, false, false);
    }

    /** Throws unless an item is within a limit. */
    public static void require(boolean isWithin, String limit) {
        if (!isWithin) {
            throw new LimitException(limit);
        }
    }

    /** Returns a sentence for the user that names the limit. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
