package datapunk.lake.formats.limit;

/**
 * What reading one item may cost: an email with its markup, passes and attached emails, an Outlook item, or a note.
 *
 * <p>The unit is a byte. Whatever is unpacked, built or read again is paid for, before it is done if its size is known.
 * Nothing is refunded, so one number bounds both memory and time. A step that is slow for its size pays several bytes
 * for each one. No clock is involved, so an item gives the same result on every machine.
 *
 * <p>A budget that was exceeded once stays so. It is used by one thread.
 */
public final class ItemBudget {
    /** The cost of a small object, such as an element, a row or a header. */
    public static final int OBJECT_BYTES = 128;

    private static final long MAX_BYTES = 64 << 20;

    private long remaining = MAX_BYTES;
    private long freeToStream;

    /** The budget of an item that is read in one pass. */
    public ItemBudget() {
        this(0);
    }

    /** The budget of an item that refers to attachments anywhere in a file of this size. */
    public ItemBudget(long fileBytes) {
        this.freeToStream = fileBytes;
    }

    /** Returns what is thrown, or reported, when a budget is exceeded. */
    public static LimitException describeLimit() {
        return new LimitException("64 MiB for all that one item expands to");
    }

    /** Pays, and returns whether the budget has sufficed. */
    public boolean trySpend(long bytes) {
        remaining -= bytes;
        return remaining >= 0;
    }

    /** Pays, or throws a {@link LimitException}. */
    public void spend(long bytes) {
        if (!trySpend(bytes)) {
            throw describeLimit();
        }
    }

    /** Pays for some small objects. */
    public void spendOnObjects(long count) {
        spend(count * OBJECT_BYTES);
    }

    /** Pays for the parts into which a separator divides a text. */
    public void spendOnParts(String text, char separator) {
        spendOnObjects(text.chars().filter(c -> c == separator).count());
    }

    /** Pays for bytes that only stream by. As many as the file has are free, so only repeated references cost. */
    public void spendOnStream(long bytes) {
        long free = Math.min(bytes, freeToStream);
        freeToStream -= free;
        spend(bytes - free);
    }

    /** Whether anything could not be paid for. */
    public boolean isExceeded() {
        return remaining < 0;
    }

    /** Throws a {@link LimitException} if anything could not be paid for. */
    public void check() {
        spend(0);
    }
}
