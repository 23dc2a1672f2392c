package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvAttributes;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes stays, moves, paths and places of rows that are no fixes. */
final class ItemRows {
    private static final Set<Role> UNDERSTOOD = EnumSet.of(
            Role.LATITUDE,
            Role.LONGITUDE,
            Role.NORTH_SOUTH,
            Role.EAST_WEST,
            Role.END_LATITUDE,
            Role.END_LONGITUDE,
            Role.TIME,
            Role.DATE,
            Role.START,
            Role.START_DATE,
            Role.END,
            Role.END_DATE,
            Role.NAME,
            Role.DESCRIPTION);
    /** Types of a row that mean staying somewhere; any other means moving. */
    private static final Set<String> STAYS = Set.of("", "visit", "stay", "stop", "place", "place_visit", "parking");

    private final TrackColumns columns;
    private final CsvAttributes attributes;
    private final RowPosition end;
    private final RowTime from;
    private final RowTime until;
    private final RowZone.Rules zones;
    private final CsvCell cell = new CsvCell();

    ItemRows(TrackLayout layout, RowZone.Rules zones) {
        this.columns = layout.columns();
        this.attributes = new CsvAttributes(columns.names(), FixRows.columnsOf(columns, UNDERSTOOD));
        this.end = new RowPosition(columns, layout.notation(), Role.END_LATITUDE, Role.END_LONGITUDE);
        this.zones = zones;
        this.from = new RowTime(layout, Role.START).in(zones);
        this.until = new RowTime(layout, Role.END).in(zones);
    }

    /** Whether the row has a name. */
    boolean isNamed(CsvTable row) {
        return !row.read(columns.of(Role.NAME), cell).isEmpty();
    }

    /** Emits a row with a beginning and an end. */
    void interval(CsvTable row, RowPosition position, Sink sink) {
        boolean begins = from.read(row);
        boolean arrives = columns.has(Role.END_LATITUDE) && end.read(row);
        if (arrives) {
            zones.moveTo(end.lon(), end.lat());
        }
        if (!begins || (!until.read(row) && !until.isMissing())) {
            String reason = !begins && from.isMissing() ? "time-missing" : "time-invalid";
            sink.reject(reason, columns.name(begins ? Role.END : Role.START), row.position(), row.fragment());
            return;
        }
        boolean moves = position.isLine() || arrives;
        String type = row.get(columns.of(Role.TYPE)).toLowerCase(Locale.ROOT);
        boolean stays = !moves && STAYS.contains(type);
        Shape shape = position.isLine() || !moves
                ? Shape.line(position.degrees())
                : Shape.line(position.lon() / 1e9, position.lat() / 1e9, end.lon() / 1e9, end.lat() / 1e9);
        Span span = until.isMissing() ? Span.at(from.millis()) : Span.between(from.millis(), until.millis());
        emit(row, stays ? ObservationKind.STAY : ObservationKind.MOVE, span, shape, position, sink);
    }

    /** Emits a line with the time at which it was taken, or without. */
    void path(CsvTable row, RowPosition position, Span span, Sink sink) {
        emit(row, ObservationKind.PATH, span, Shape.line(position.degrees()), position, sink);
    }

    /** Emits a place. @param span the day that is stated for it, if any */
    void place(CsvTable row, RowPosition position, Span span, Sink sink) {
        emit(row, ObservationKind.PLACE, span, Shape.line(position.degrees()), position, sink);
    }

    /** All cells of a row but its position, as a JSON object, or null. */
    @Nullable
    String attributes(CsvTable row) {
        return attributes.json(row);
    }

    private void emit(CsvTable row, ObservationKind kind, Span span, Shape shape, RowPosition position, Sink sink) {
        String name = row.get(columns.of(Role.NAME));
        sink.record(ItemRecord.of(CsvTrackReader.FEED, kind, row.position())
                .key(
                        kind.code(),
                        span.start(),
                        span.end(),
                        kind == ObservationKind.PLACE || kind == ObservationKind.PATH ? name : "",
                        position.lat(),
                        position.lon())
                .span(span)
                .shape(Optional.of(shape))
                .title(name)
                .body(row.get(columns.of(Role.DESCRIPTION)))
                .attributes(attributes.json(row))
                .build());
    }
}
