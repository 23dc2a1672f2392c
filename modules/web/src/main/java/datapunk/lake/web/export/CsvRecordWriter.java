package datapunk.lake.web.export;

import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.export.RecordColumns;
import datapunk.lake.model.export.RecordShape;
import datapunk.lake.model.export.RecordWriter;
import io.vertx.core.json.JsonArray;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes one row for each record (RFC 4180). A geometry is well-known text. */
final class CsvRecordWriter implements RecordWriter {
    private final Writer out;
    private final List<RecordColumns.Column> columns;

    CsvRecordWriter(OutputStream target, Set<ObservationKind> kinds, RecordColumns all) throws IOException {
        RecordShape shape = RecordShape.of(kinds.iterator().next());
        List<RecordColumns.Column> appended = AmountColumns.list(kinds);
        this.out = new BufferedWriter(new OutputStreamWriter(target, StandardCharsets.UTF_8));
        List<String> first = shape == RecordShape.POINTS ? ExportLayout.POINT_COLUMNS : List.of();
        this.columns = Stream.concat(all.of(shape).stream(), appended.stream())
                .sorted(Comparator.comparingInt(
                        column -> first.contains(column.name()) ? first.indexOf(column.name()) : first.size()))
                .toList();
        writeRow(RecordColumns.Column::name);
    }

    @Override
    public void write(List<Observation> page) throws IOException {
        for (Observation record : page) {
            writeRow(column -> cell(column.type(), column.value().apply(record)));
        }
    }

    private void writeRow(Function<RecordColumns.Column, String> cell) throws IOException {
        out.write(columns.stream().map(cell).collect(Collectors.joining(",", "", "\r\n")));
    }

    private static String cell(RecordColumns.Type type, @Nullable Object value) {
        if (value == null) {
            return "";
        }
        return switch (type) {
            case TIME -> RecordColumns.time((Long) value);
            case NUMBER, INTEGER -> RecordColumns.number(value);
            case TEXTS -> Csv.cell(new JsonArray((List<?>) value));
            case TEXT, JSON, GEOMETRY -> Csv.cell(value);
        };
    }

    @Override
    public void finish() throws IOException {
        out.flush();
    }
}
