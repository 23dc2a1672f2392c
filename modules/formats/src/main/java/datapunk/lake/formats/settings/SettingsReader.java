package datapunk.lake.formats.settings;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.DocumentEnd;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads Google's location Settings.json. Each item of {@code deviceSettings} becomes a device state with {@code
 * deviceTag} as its key and the {@code modifiedTime} of the file as its time. Its attributes are the item as written,
 * including {@code devicePrettyName}.
 */
public final class SettingsReader implements FormatReader {
    private static final Feed FEED = Feed.measured("google.settings");
    private static final String[] OWN = {
        "deviceSettings", "hasReportedLocations", "encryptedBackupsControls", "retentionWindowDays"
    };
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(64 * 1024)
                    .maxNestingDepth(100)
                    .maxDocumentLength(16L * 1024 * 1024)
                    .build())
            .build();
    private static final int MAX_DEVICES = 10_000;

    @Override
    public String format() {
        return "google-settings";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google location settings",
                "Google Takeout, “Location History (Timeline)”",
                "device names and models",
                "the other settings, which contain no locations");
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        return outline.root() == JsonOutline.Root.OBJECT && outline.hasAny(OWN) ? 80 : 0;
    }

    /** One item of {@code deviceSettings}. */
    private record Device(String json, @Nullable String tag, long position) {}

    @Override
    public void read(Content content, Sink sink) throws IOException {
        InputStream in = content.bytes();
        var devices = new ArrayList<Device>();
        String modified = "";
        try (JsonParser p = JSON.createParser(new NonClosingInputStream(in))) {
            p.nextToken();
            while (p.nextToken() == JsonToken.FIELD_NAME) {
                String name = p.currentName();
                JsonToken value = p.nextToken();
                if (name.equals("deviceSettings") && value == JsonToken.START_ARRAY) {
                    devices(p, devices);
                } else if (name.equals("modifiedTime") && value == JsonToken.VALUE_STRING) {
                    modified = p.getText();
                } else {
                    p.skipChildren();
                }
            }
            if (p.currentToken() == JsonToken.END_OBJECT
                    && p.getParsingContext().inRoot()) {
                afterEnd(p, in).ifPresent(sink::partial);
            } else {
                sink.partial(damage(p.currentLocation()));
            }
        } catch (JsonProcessingException e) {
            sink.partial(damage(e.getLocation()));
        }
        emit(devices, modified, sink);
    }

    private static String damage(@Nullable JsonLocation location) {
        return "Cannot read the settings past byte " + (location == null ? 0 : location.getByteOffset())
                + ": the file is truncated, malformed or too large. Everything before it was kept.";
    }

    /** A sentence about data after the end: in what the parser has read ahead, and in the stream after that. */
    private static Optional<String> afterEnd(JsonParser p, InputStream in) throws IOException {
        long end = p.currentLocation().getByteOffset();
        var readAhead = new ByteArrayOutputStream();
        p.releaseBuffered(readAhead);
        return DocumentEnd.check(
                new SequenceInputStream(
                        new ByteArrayInputStream(readAhead.toByteArray()), new NonClosingInputStream(in)),
                end);
    }

    private static void devices(JsonParser p, List<Device> devices) throws IOException {
        while (p.nextToken() == JsonToken.START_OBJECT && devices.size() < MAX_DEVICES) {
            long position = p.currentTokenLocation().getByteOffset();
            var text = new StringWriter();
            String tag = null;
            try (var copy = JSON.createGenerator(text)) {
                copy.writeStartObject();
                while (p.nextToken() == JsonToken.FIELD_NAME) {
                    String name = p.currentName();
                    JsonToken value = p.nextToken();
                    if (name.equals("deviceTag") && value.isScalarValue()) {
                        tag = p.getText();
                    }
                    copy.writeFieldName(name);
                    copy.copyCurrentStructure(p);
                }
                copy.writeEndObject();
            }
            devices.add(new Device(text.toString(), tag, position));
        }
    }

    private static void emit(List<Device> devices, String modified, Sink sink) {
        var time = TimestampParser.millis(modified);
        Span span = time.isPresent() ? Span.at(time.getAsLong()) : Span.TIMELESS;
        for (Device device : devices) {
            String tag = device.tag();
            if (tag == null || tag.isBlank()) {
                String fragment =
                        device.json().substring(0, Math.min(300, device.json().length()));
                sink.reject("device-missing", "deviceTag", device.position(), fragment);
                continue;
            }
            var checked = new AttributesBuilder();
            checked.putIfValid("device", device.json().getBytes(StandardCharsets.UTF_8));
            String wrapped = String.valueOf(checked.build());
            String attributes = wrapped.substring("{\"device\":".length(), wrapped.length() - 1);
            sink.record(new ItemRecord(
                    FEED,
                    ObservationKind.DEVICE_STATE,
                    span,
                    Optional.empty(),
                    ItemRecord.key(tag),
                    Texts.NONE,
                    attributes,
                    Optional.empty(),
                    device.position()));
        }
        sink.count("deviceSettings", devices.size());
    }

    /** Prevents the parser from closing a stream that belongs to the caller. */
    private static final class NonClosingInputStream extends java.io.FilterInputStream {
        NonClosingInputStream(InputStream in) {
            super(in);
        }

        @Override
        public void close() {
            // The caller closes it.
        }
    }
}
