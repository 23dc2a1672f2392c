package datapunk.lake.formats.crash;

import java.util.UUID;

/**
 * How far a reader has come.
 *
 * @param step how many records and parts the item has passed on
 * @param bytes how much of the outer file has been read, roughly
 */
record Place(Item item, long step, long bytes) {

    /** A file, or one of its parts, such as an email of a mailbox. Its name is a hash, and so reveals nothing. */
    record Item(UUID file, long part) {
        static final long WHOLE = -1;

        boolean isPart() {
            return part != WHOLE;
        }
    }

    /** Whether two deaths are at one place. A whole file can take so long that it meets several power cuts. */
    boolean isSameAs(Place other) {
        return item.isPart() ? item.equals(other.item) : equals(other);
    }

    Place atStep(long other) {
        return new Place(item, other, bytes);
    }
}
