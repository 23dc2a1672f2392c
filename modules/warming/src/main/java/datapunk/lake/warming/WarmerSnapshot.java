package datapunk.lake.warming;

import datapunk.lake.warming.model.Ftrl;
import datapunk.lake.warming.model.KeyStats;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Everything that was learned, as bytes: a magic number, the version, the length, two models, the statistics, the
 * activities of the users, the model of the pages (which older snapshots lack), and a checksum of all of it.
 * If you change a feature, a field or a template, increase {@link
 * #SCHEMA}.
 */
final class WarmerSnapshot {
    /** Version of the features and fields. */
    static final int SCHEMA = 1;

    private static final int MAGIC = 0x4C57524D;
    private static final int HEADER_BYTES = 12;
    private static final int ACTIVITY_BYTES = 4 + 3 * 8 + KeyStats.HALF_HOURS * 4;

    private final Ftrl moves;
    private final Ftrl background;
    private final Ftrl pages;
    private final KeyStats stats;
    private final UserActivities activities;

    WarmerSnapshot(Learners learners, KeyStats stats, UserActivities activities) {
        this.moves = learners.moves().model();
        this.background = learners.background().model();
        this.pages = learners.pages().model();
        this.stats = stats;
        this.activities = activities;
    }

    byte[] write() {
        int chain = activities.sharedChain.bytes();
        int size = HEADER_BYTES + 3 * Ftrl.bytes() + stats.writtenBytes() + 4 + chain;
        size += activities.all().size() * (ACTIVITY_BYTES + chain) + 8;
        ByteBuffer out = ByteBuffer.allocate(size);
        out.putInt(MAGIC).putInt(SCHEMA).putInt(size);
        moves.write(out);
        background.write(out);
        stats.write(out);
        activities.sharedChain.write(out);
        out.putInt(activities.all().size());
        for (UserActivity activity : activities.all()) {
            out.putInt(activity.user)
                    .putLong(activity.firstSeen())
                    .putLong(activity.lastActive())
                    .putLong(activity.lastIngest());
            for (float count : activity.requestsByHalfHour()) {
                out.putFloat(count);
            }
            activity.chain.write(out);
        }
        pages.write(out);
        out.putLong(checksum(out.array(), size - 8));
        return out.array();
    }

    private static long checksum(byte[] bytes, int length) {
        var crc = new CRC32C();
        crc.update(bytes, 0, length);
        return crc.getValue();
    }

    /** Checks the bytes before it restores anything, so a damaged snapshot changes nothing. */
    void read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        check(in, bytes);
        try {
            moves.read(in);
            background.read(in);
            stats.read(in);
            activities.sharedChain.read(in);
            int count = in.getInt();
            for (int i = 0; i < count; i++) {
                readActivity(in);
            }
            if (in.remaining() > Long.BYTES) {
                pages.read(in);
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new SnapshotException("The warming snapshot has a valid checksum but invalid contents ("
                    + e.getClass().getSimpleName() + "). Delete it.");
        }
    }

    private static void check(ByteBuffer in, byte[] bytes) {
        if (bytes.length < HEADER_BYTES + 8 || in.getInt() != MAGIC) {
            throw new SnapshotException("This is not a warming snapshot (" + bytes.length + " bytes) and was ignored.");
        }
        int schema = in.getInt();
        if (schema != SCHEMA) {
            throw new SnapshotException(
                    "The warming snapshot has version " + schema + " instead of " + SCHEMA + " and was ignored.");
        }
        int size = in.getInt();
        if (size != bytes.length || in.getLong(size - 8) != checksum(bytes, size - 8)) {
            throw new SnapshotException("The warming snapshot is incomplete or damaged (" + bytes.length + " of " + size
                    + " bytes) and was ignored.");
        }
    }

    private void readActivity(ByteBuffer in) {
        UserActivity activity = activities.findOrCreate(in.getInt(), 0);
        activity.restore(in.getLong(), in.getLong(), in.getLong());
        for (int i = 0; i < activity.requestsByHalfHour().length; i++) {
            activity.requestsByHalfHour()[i] = in.getFloat();
        }
        activity.chain.read(in);
    }
}
