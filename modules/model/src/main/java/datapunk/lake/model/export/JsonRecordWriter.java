package datapunk.lake.model.export;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.Shape;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;

/** Writes one line of JSON for each record: its fields, or a feature (RFC 7946) in a collection. */
public final class JsonRecordWriter implements RecordWriter {
    private static final JsonFactory JSON = new JsonFactoryBuilder()
            .rootValueSeparator((String) null)
            .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
            .build();
    private static final Set<String> POSITION = Set.of("lon", "lat", "geometry");

    private final JsonGenerator out;
    private final RecordColumns columns;
    private final boolean features;

    /** Writes features, or else NDJSON. */
    public JsonRecordWriter(OutputStream target, RecordColumns columns, boolean features) throws IOException {
        this.out = JSON.createGenerator(target);
        this.columns = columns;
        this.features = features;
        if (features) {
            out.writeStartObject();
            out.writeStringField("type", "FeatureCollection");
            out.writeArrayFieldStart("features");
        }
    }

    @Override
    public void write(List<Observation> page) throws IOException {
        for (Observation record : page) {
            if (features) {
                writeFeature(record);
            } else {
                writeFields(record);
            }
            out.writeRaw('\n');
        }
    }

    private void writeFeature(Observation record) throws IOException {
        out.writeStartObject();
        out.writeStringField("type", "Feature");
        out.writeFieldName("geometry");
        if (record instanceof Fix fix) {
            out.writeRawValue("{\"type\":\"Point\",\"coordinates\":["
                    + RecordColumns.lon(fix).toPlainString() + ","
                    + RecordColumns.lat(fix).toPlainString() + "]}");
        } else if (record instanceof Item item && item.shape().isPresent()) {
            GeometryJson.write(out, item.shape().get().geometry());
        } else {
            out.writeNull();
        }
        out.writeFieldName("properties");
        writeFields(record);
        out.writeEndObject();
    }

    private void writeFields(Observation record) throws IOException {
        out.writeStartObject();
        for (RecordColumns.Column column : columns.of(RecordShape.of(record.kind()))) {
            Object value = features && POSITION.contains(column.name())
                    ? null
                    : column.value().apply(record);
            if (value != null) {
                out.writeFieldName(column.name());
                writeValue(column.type(), value);
            }
        }
        out.writeEndObject();
    }

    private void writeValue(RecordColumns.Type type, Object value) throws IOException {
        switch (type) {
            case TEXT -> out.writeString((String) value);
            case TIME -> out.writeString(RecordColumns.time((Long) value));
            case NUMBER, INTEGER -> out.writeNumber(RecordColumns.number(value));
            case JSON -> out.writeRawValue((String) value);
            case GEOMETRY -> GeometryJson.write(out, ((Shape) value).geometry());
            case TEXTS -> {
                out.writeStartArray();
                for (Object text : (List<?>) value) {
                    out.writeString(String.valueOf(text));
                }
                out.writeEndArray();
            }
        }
    }

    @Override
    public void finish() throws IOException {
        if (features) {
            out.writeEndArray();
            out.writeEndObject();
        }
        out.flush();
    }
}
