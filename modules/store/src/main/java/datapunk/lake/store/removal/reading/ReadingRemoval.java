package datapunk.lake.store.removal.reading;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PlayKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.DayRemoval;
import datapunk.lake.store.day.ItemVersions;
import datapunk.lake.store.day.KindCodes;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.MixedStream;
import datapunk.lake.store.day.StoredDays;
import datapunk.lake.store.day.StoredPlays;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.day.Supports;
import datapunk.lake.store.index.PendingFixes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** Removes readings: every observation that no other reading states, their support and their rejects. */
public final class ReadingRemoval {
    /** Number of observations that are processed at a time, about; limits the memory. */
    private static final long OBSERVATIONS_AT_ONCE = 1 << 18;

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final TransactionChange change;
    private final Set<Stream> streams = new HashSet<>();

    /** Removes from one account. A journal counts as a reading. */
    public ReadingRemoval(Connection connection, int shard, TransactionChange change) {
        this.connection = connection;
        this.statements = new Statements(connection, ReadingRemoval.class);
        this.shard = shard;
        this.change = change;
    }

    /** Removes the readings within the caller's transaction, which has locked them. @return removed observations */
    public long remove(Set<UUID> readings) throws SQLException {
        if (readings.isEmpty()) {
            return 0;
        }
        long removed = removeKinds(readings, KindCodes.of(EnumSet.allOf(ObservationKind.class)));
        statements.update("remove_rejects", shard, statements.uuids(readings));
        statements.update("remove_readings", shard, statements.uuids(readings));
        return removed;
    }

    /** Removes what the readings state about some kinds; the readings stay. @return removed observations */
    long removeKinds(Set<UUID> readings, String[] kinds) throws SQLException {
        List<Portion> portions = portions(readings, kinds);
        Locks.streams(
                connection, shard, portions.stream().map(p -> p.stream().id()).toList());
        long removed = 0;
        for (Portion portion : portions) {
            var pending = new PendingFixes(Map.of());
            removed += openDays(portion.stream(), pending)
                    .remove(portion.days(), readings, findSpared(portion, List.of(kinds)));
            change.add(pending);
            streams.add(portion.stream());
            if (portion.stream().live() && portion.stream().kind().isCounter()) {
                statements.update(
                        "totals_forget",
                        shard,
                        portion.stream().id(),
                        portion.days().toArray(Integer[]::new));
            }
        }
        return removed;
    }

    /** Removes the music or the films of the readings, and returns how many no other reading has. */
    long removePlays(Set<UUID> readings, PlayKind kind) throws SQLException {
        List<Portion> portions = portions(readings, KindCodes.of(Set.of(kind.storedKind())));
        Locks.streams(
                connection, shard, portions.stream().map(p -> p.stream().id()).toList());
        long removed = 0;
        for (Portion portion : portions) {
            PlayKind other = kind == PlayKind.MUSIC ? PlayKind.FILMS : PlayKind.MUSIC;
            var spared = new StoredPlays(connection, shard, portion.stream()).select(other, portion.days());
            removed += openDays(portion.stream(), new PendingFixes(Map.of())).remove(portion.days(), readings, spared);
        }
        return removed;
    }

    /** Counts the records that only these readings have, by kind, with plays as music and films. Changes nothing. */
    Map<String, Long> count(Set<UUID> readings, Set<SelectableKind> kinds) throws SQLException {
        Map<String, Long> counts = new TreeMap<>();
        String[] stored =
                KindCodes.of(kinds.stream().map(SelectableKind::storedKind).toList());
        boolean hasOthers = statements.returnsRow("support_of_others", shard, statements.uuids(readings));
        for (Portion portion : hasOthers ? portions(readings, stored) : readPortions("stored_days", shard, stored)) {
            ObservationKind kind = portion.stream().kind();
            Map<Integer, SupportBitmap> remaining = hasOthers
                    ? openDays(portion.stream(), new PendingFixes(Map.of())).findRemaining(portion.days(), readings)
                    : new TreeMap<>();
            findSpared(portion, List.of(stored))
                    .forEach((day, spared) -> remaining.merge(day, spared, SupportBitmap::union));
            long all = portion.size()
                    - remaining.values().stream()
                            .mapToLong(SupportBitmap::count)
                            .sum();
            if (kind == ObservationKind.WATCH) {
                long music = countLostMusic(portion, remaining, all);
                for (PlayKind part : PlayKind.values()) {
                    if (kinds.contains(kind) || kinds.contains(part)) {
                        counts.merge(part.code(), part == PlayKind.MUSIC ? music : all - music, Long::sum);
                    }
                }
            } else {
                counts.merge(kind.code(), all, Long::sum);
            }
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    /** Lists the first paths of the files about places that only these readings have. */
    List<String> listPlaceFiles(Set<UUID> readings) throws SQLException {
        List<String> paths = new ArrayList<>();
        for (Portion portion : portions(readings, KindCodes.of(Set.of(ObservationKind.DOCUMENT)))) {
            var remaining =
                    openDays(portion.stream(), new PendingFixes(Map.of())).findRemaining(portion.days(), readings);
            paths.addAll(new MixedStream(connection, shard, portion.stream()).listLostPaths(remaining));
        }
        return paths;
    }

    /** If every play of the portion's period is lost, the database counts the music, and no play has to be read. */
    private long countLostMusic(Portion portion, Map<Integer, SupportBitmap> remaining, long lost) throws SQLException {
        var plays = new StoredPlays(connection, shard, portion.stream());
        StoredPlays.Counts counts = plays.countBetween(portion.days());
        if (counts.all() == lost) {
            return counts.music();
        }
        return plays.select(PlayKind.MUSIC, portion.days()).entrySet().stream()
                .mapToLong(day -> day.getValue().countWithout(remaining.getOrDefault(day.getKey(), day.getValue())))
                .sum();
    }

    private DayRemoval openDays(Stream stream, PendingFixes pending) {
        return new DayRemoval(
                StoredDays.of(connection, shard, stream, change.builder(), pending),
                new Supports(connection, shard, stream.id()));
    }

    /** Brings back the versions that the removed ones had replaced. Within an import, its end does that. */
    public void chooseVersions() throws SQLException {
        for (Stream stream : streams) {
            new ItemVersions(connection, shard, change.builder()).chooseAgain(stream);
        }
    }

    /** Finds the items of each day that are not meant, where only some items of a stream are about places. */
    private Map<Integer, SupportBitmap> findSpared(Portion portion, List<String> kinds) throws SQLException {
        boolean takesPlaces = kinds.contains(ObservationKind.PLACE.code());
        boolean takesOthers = kinds.contains(portion.stream().kind().code());
        if (!portion.isMixed() || (takesPlaces && takesOthers)) {
            return Map.of();
        }
        return new MixedStream(connection, shard, portion.stream())
                .select(portion.days(), _ -> !takesPlaces, !takesOthers);
    }

    /** Some days of a stream, and the number of their observations. */
    private record Portion(Stream stream, List<Integer> days, boolean isMixed, long size) {
        Portion add(int day, long observations) {
            days.add(day);
            return new Portion(stream, days, isMixed, size + observations);
        }
    }

    /** The days that the readings support, in portions of about {@link #OBSERVATIONS_AT_ONCE} observations. */
    private List<Portion> portions(Set<UUID> readings, String[] kinds) throws SQLException {
        return readPortions("remove_days", shard, statements.uuids(readings), kinds);
    }

    private List<Portion> readPortions(String statement, Object... values) throws SQLException {
        List<Portion> portions = new ArrayList<>();
        try (var s = statements.prepare(statement, values);
                var found = s.executeQuery()) {
            while (found.next()) {
                var stream = Stream.of(found.getLong(1), found.getString(2), found.getString(5));
                long observations = found.getLong(4);
                if (portions.isEmpty()
                        || !portions.getLast().stream().equals(stream)
                        || portions.getLast().size() + observations > OBSERVATIONS_AT_ONCE) {
                    portions.add(new Portion(stream, new ArrayList<>(), found.getBoolean(6), 0));
                }
                portions.add(portions.removeLast().add(found.getInt(3), observations));
            }
        }
        return portions;
    }
}
