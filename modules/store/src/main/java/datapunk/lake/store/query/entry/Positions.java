package datapunk.lake.store.query.entry;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Period;
import datapunk.lake.timeline.entry.MovePosition;
import datapunk.lake.timeline.life.Position;
import datapunk.lake.timeline.move.Path;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Where the user was at some instants, by their stays and moves. Nothing is known about a deleted period. */
public final class Positions {
    /** Knows no position. */
    static final Positions NONE = new Positions((_, _) -> List.of(), List.of());

    private record Segment(long start, long end, Path path) {}

    private final NavigableMap<Long, Segment> stays = new TreeMap<>();
    private final NavigableMap<Long, Segment> moves = new TreeMap<>();
    private final List<Period> deleted = new ArrayList<>();

    /** Loads what is needed for these instants, UTC milliseconds. */
    Positions(RowSource source, List<Long> instants) {
        if (instants.isEmpty()) {
            return;
        }
        for (Row row : source.rows("entry_whereabouts", (Object) instants.toArray(Long[]::new))) {
            var segment = new Segment(
                    row.getLong(1), row.getLong(2), Path.of(ints(row, 3)).at(ints(row, 4)));
            switch (row.getString(0)) {
                case "stay" -> stays.put(segment.start(), segment);
                case "move" -> moves.put(segment.start(), segment);
                default -> deleted.add(new Period(segment.start(), segment.end()));
            }
        }
    }

    private static int[] ints(Row row, int column) {
        return Arrays.stream(row.getArrayOfIntegers(column))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** The position of the stay at an instant. */
    Optional<Position> stay(long instant) {
        return during(stays, instant)
                .map(stay -> stay.path().lonLats())
                .map(lonLat -> new Position(lonLat[0], lonLat[1]));
    }

    /** The position of the stay, or else on the move, at an instant. */
    Optional<Position> at(long instant) {
        return stay(instant)
                .or(() -> during(moves, instant)
                        .flatMap(move ->
                                MovePosition.at(move.path(), move.end() - move.start(), instant - move.start())));
    }

    private Optional<Segment> during(NavigableMap<Long, Segment> segments, long instant) {
        return Optional.ofNullable(segments.floorEntry(instant))
                .map(Map.Entry::getValue)
                .filter(segment -> instant <= segment.end())
                .filter(_ -> deleted.stream().noneMatch(period -> period.contains(instant)));
    }

    /** Writes a field with the longitude and latitude in degrees. */
    public static void write(JsonGenerator out, String name, Position position) throws IOException {
        out.writeFieldName(name);
        out.writeArray(new double[] {position.lon() / 1e7, position.lat() / 1e7}, 0, 2);
    }
}
