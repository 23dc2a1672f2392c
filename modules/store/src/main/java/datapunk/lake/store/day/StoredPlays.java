package datapunk.lake.store.day;

import datapunk.lake.model.Fix;
import datapunk.lake.model.PlayKind;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.block.SupportBitmap;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Tells the music in a stream of plays from its films. */
public record StoredPlays(Connection connection, int shard, Stream stream) {
    /** Numbers of plays. */
    public record Counts(long all, long music) {}

    /** Counts the plays from the first to the last of some days, which are in ascending order. */
    public Counts countBetween(List<Integer> days) throws SQLException {
        return new Statements(connection, StoredPlays.class)
                .query("item_audio_count", listAudioAttributes(), shard, stream.id(), findStart(days), findEnd(days))
                .first(row -> new Counts(row.getLong(1), row.getLong(2)))
                .orElseThrow();
    }

    /** Finds the positions of the plays of one kind on each of some days, which are in ascending order. */
    public Map<Integer, SupportBitmap> select(PlayKind kind, List<Integer> days) throws SQLException {
        Set<UUID> audio = new HashSet<>(new Statements(connection, StoredPlays.class)
                .queryList(
                        "item_audio",
                        UUID.class,
                        shard,
                        stream.id(),
                        findStart(days),
                        findEnd(days),
                        listAudioAttributes()));
        Map<Integer, SupportBitmap> selected = new HashMap<>();
        new ItemDays(connection, shard, stream, new ChangeBuilder())
                .contents(days)
                .forEach((day, slice) -> {
                    var positions = new BitSet();
                    for (int i = 0; i < slice.size(); i++) {
                        boolean isMusic = audio.contains(slice.table().payload(slice.from() + i));
                        positions.set(i, isMusic == (kind == PlayKind.MUSIC));
                    }
                    selected.put(day, SupportBitmap.of(slice.size(), positions));
                });
        return selected;
    }

    private static long findStart(List<Integer> days) {
        return days.getFirst() == DayTable.TIMELESS ? Long.MIN_VALUE : days.getFirst() * Fix.DAY;
    }

    private static long findEnd(List<Integer> days) {
        return days.getLast() == DayTable.TIMELESS ? 0 : (days.getLast() + 1L) * Fix.DAY;
    }

    private static String[] listAudioAttributes() {
        return Medium.audioAttributes().toArray(String[]::new);
    }
}
