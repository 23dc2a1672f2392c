package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import io.vertx.sqlclient.Row;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads the table {@code timeline_pack}, whose values are in PostgreSQL's binary formats. A stay has its start, end, longitude and latitude. A move has its start, end, mode, metres, whether it has a path, and both ends of that path.
 */
final class TimelinePacks {
    /** PostgreSQL counts microseconds from the year 2000. */
    private static final long EPOCH_MILLIS = 946_684_800_000L;

    /** The rows of a shorter period cost less than another statement. */
    private static final long MIN_PERIOD = 90 * Fix.DAY;

    private TimelinePacks() {}

    private interface Unpacker<T> {
        T unpack(long start, long end, ByteBuffer rest);
    }

    /** Visits the first stays of a period, and returns the {@link LifeScan#cursor} after which the others follow. */
    static Optional<String> visitStays(LakeSnapshot snapshot, Period period, Consumer<Stay> visitor) {
        return visit(
                snapshot,
                period,
                true,
                (start, end, rest) -> new Stay(start, end, rest.getInt(), rest.getInt(), 0),
                visitor);
    }

    /** Does the same for moves. */
    static Optional<String> visitMoves(LakeSnapshot snapshot, Period period, Consumer<Move> visitor) {
        return visit(snapshot, period, false, TimelinePacks::unpackMove, visitor);
    }

    private static <T> Optional<String> visit(
            LakeSnapshot snapshot, Period period, boolean isOfStays, Unpacker<T> unpacker, Consumer<T> visitor) {
        List<Row> packs = (double) period.to() - period.from() < MIN_PERIOD
                ? List.of()
                : snapshot.rows("life_packs", LifeScan.time(period.from()), LifeScan.time(period.to()), isOfStays);
        for (Row pack : packs) {
            ByteBuffer in = ByteBuffer.wrap(LakeSnapshot.bytes(pack, 0));
            while (in.hasRemaining()) {
                long start = EPOCH_MILLIS + Math.floorDiv(in.getLong(), 1000);
                long end = EPOCH_MILLIS + Math.floorDiv(in.getLong(), 1000);
                T outline = unpacker.unpack(start, end, in);
                if (start < period.to() && end > period.from()) {
                    visitor.accept(outline);
                }
            }
        }
        return packs.reversed().stream()
                .findFirst()
                .map(last ->
                        last.getOffsetDateTime(1).toInstant().minusMillis(1).toString());
    }

    private static Move unpackMove(long start, long end, ByteBuffer in) {
        byte[] mode = new byte[in.getShort()];
        int metres = in.get(mode).getInt();
        int[] ends = in.get() == 0 ? new int[0] : new int[] {in.getInt(), in.getInt(), in.getInt(), in.getInt()};
        return new Move(
                start,
                end,
                TravelMode.ofCode(new String(mode, StandardCharsets.US_ASCII)),
                metres,
                0,
                false,
                Path.of(ends));
    }
}
