package datapunk.lake.web.export;

import datapunk.lake.model.Fix;
import datapunk.lake.model.Observation;
import datapunk.lake.model.Shape;
import datapunk.lake.model.export.RecordColumns;
import datapunk.lake.model.export.RecordShape;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.MessageTypeParser;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.io.WKBWriter;

/** Maps records to Parquet columns. Points and items have a geometry, as in GeoParquet 1.1. */
final class ParquetRows extends WriteSupport<Observation> {
    private final RecordShape shape;
    private final List<RecordColumns.Column> columns;
    private final WKBWriter wkb = new WKBWriter();
    private @Nullable RecordConsumer consumer;

    ParquetRows(RecordShape shape, RecordColumns all) {
        this.shape = shape;
        this.columns = new ArrayList<>(all.of(shape));
        if (shape == RecordShape.POINTS) {
            columns.add(new RecordColumns.Column(
                    "geometry",
                    RecordColumns.Type.GEOMETRY,
                    record -> Shape.point(
                            RecordColumns.lon((Fix) record).doubleValue(),
                            RecordColumns.lat((Fix) record).doubleValue())));
        }
    }

    @Override
    @SuppressWarnings("deprecation")
    public WriteContext init(Configuration unused) {
        return describe();
    }

    @Override
    public WriteContext init(ParquetConfiguration unused) {
        return describe();
    }

    private WriteContext describe() {
        String schema = columns.stream()
                .map(column -> declaration(column.type()).formatted(column.name()))
                .collect(Collectors.joining(" ", "message " + shape.code() + " {", "}"));
        return new WriteContext(
                MessageTypeParser.parseMessageType(schema),
                shape == RecordShape.MEASUREMENTS ? Map.of() : Map.of("geo", geoMetadata()));
    }

    /** Without a {@code crs}, coordinates are longitude and latitude in WGS 84. */
    private String geoMetadata() {
        var geometry = JsonObject.of(
                "encoding", "WKB", "geometry_types", shape == RecordShape.POINTS ? List.of("Point") : List.of());
        return JsonObject.of(
                        "version",
                        "1.1.0",
                        "primary_column",
                        "geometry",
                        "columns",
                        JsonObject.of("geometry", geometry))
                .encode();
    }

    private static String declaration(RecordColumns.Type type) {
        return switch (type) {
            case TEXT -> "optional binary %s (STRING);";
            case TIME -> "optional int64 %s (TIMESTAMP(MILLIS,true));";
            case NUMBER -> "optional double %s;";
            case INTEGER -> "optional int32 %s;";
            case TEXTS -> "optional group %s (LIST) { repeated group list { required binary element (STRING); } }";
            case JSON -> "optional binary %s (JSON);";
            case GEOMETRY -> "optional binary %s;";
        };
    }

    @Override
    public void prepareForWrite(RecordConsumer next) {
        consumer = next;
    }

    @Override
    public void write(Observation record) {
        RecordConsumer out = Objects.requireNonNull(consumer);
        out.startMessage();
        for (int i = 0; i < columns.size(); i++) {
            RecordColumns.Column column = columns.get(i);
            Object value = column.value().apply(record);
            if (value != null) {
                out.startField(column.name(), i);
                writeValue(out, column.type(), value);
                out.endField(column.name(), i);
            }
        }
        out.endMessage();
    }

    private void writeValue(RecordConsumer out, RecordColumns.Type type, Object value) {
        switch (type) {
            case TEXT, JSON -> out.addBinary(Binary.fromString((String) value));
            case TIME -> out.addLong((Long) value);
            case NUMBER -> out.addDouble(((Number) value).doubleValue());
            case INTEGER -> out.addInteger((Integer) value);
            case GEOMETRY -> out.addBinary(Binary.fromConstantByteArray(wkb.write(((Shape) value).geometry())));
            case TEXTS -> {
                out.startGroup();
                out.startField("list", 0);
                for (Object text : (List<?>) value) {
                    out.startGroup();
                    out.startField("element", 0);
                    out.addBinary(Binary.fromString(String.valueOf(text)));
                    out.endField("element", 0);
                    out.endGroup();
                }
                out.endField("list", 0);
                out.endGroup();
            }
        }
    }
}
