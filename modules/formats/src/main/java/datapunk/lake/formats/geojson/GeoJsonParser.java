package datapunk.lake.formats.geojson;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.ZonelessTimes;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Reads the features of one content as a stream, whatever the order of names in an object. Several documents may follow each
 * other, as in files with a feature on each line. After damage the reading goes on at the next feature.
 */
final class GeoJsonParser {
    private static final int MAX_DEPTH = 100;
    /** A feature in a collection in a collection. Anything deeper is part of the outermost member. */
    private static final int USUAL_NESTING = 3;

    /** Limits for what one value may need. */
    static final JsonFactory JSON = JsonFactory.builder()
            .configure(JsonFactory.Feature.INTERN_FIELD_NAMES, false)
            .configure(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW, false)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(1 << 20)
                    .maxNameLength(4096)
                    .maxNumberLength(1000)
                    .build())
            .build();

    /** Features that may be damaged before the rest is given up. */
    private static final int MOST_DAMAGES = 10_000;

    private final GeoJsonInput in;
    private final Sink sink;
    private final Feature document;
    private final Feature member;
    private final List<OpenObject> openObjects = new ArrayList<>();
    private Feature current;
    private boolean inCollection;
    private boolean open;
    private boolean damaged;
    private int damages;
    private long start;

    /** A feature or collection that has begun at this byte offset and nesting depth. */
    private record OpenObject(long offset, int depth) {}

    GeoJsonParser(InputStream content, ZonelessTimes times, Sink sink) {
        this.in = new GeoJsonInput(content);
        this.sink = sink;
        this.document = new Feature(times, sink, in::fragment);
        this.member = new Feature(times, sink, in::fragment);
        this.current = document;
    }

    /** Reads to the end. */
    void read() throws IOException {
        boolean going = true;
        while (going) {
            JsonParser json = JSON.createParser(in);
            openObjects.clear();
            try {
                readDocuments(json);
                going = false;
            } catch (JsonEOFException e) {
                report("The file is truncated at byte %,d. Everything before it was kept.", offset(json));
                endCut();
                going = false;
            } catch (StreamConstraintsException e) {
                going = openObjects.isEmpty() ? resume(json) : skipFeature(json, e);
            } catch (JsonProcessingException e) {
                going = resume(json);
            }
        }
    }

    /** Byte offset of the value that was read last. */
    private long offset(JsonParser json) {
        return start + Math.max(json.currentTokenLocation().getByteOffset(), 0);
    }

    private void report(String sentence, long offset) {
        if (!damaged) {
            sink.partial(String.format(Locale.ROOT, sentence, offset));
        }
        damaged = true;
    }

    /** Keeps of a feature that is cut the positions of a line; a point may have lost its time. */
    private void endCut() {
        current.geometry.endLine();
        if (open && current.geometry.positions() > 1) {
            current.end();
        } else if (open) {
            sink.reject("cut-off", "", current.position(), in.fragment(current.position()));
        }
    }

    /** Rejects the feature that exceeds a limit, and continues after it. @return whether there is more */
    private boolean skipFeature(JsonParser json, StreamConstraintsException limit) throws IOException {
        int outermost = openObjects.getFirst().depth() == 1 ? 1 : 0;
        OpenObject feature = openObjects.size() <= USUAL_NESTING ? openObjects.getLast() : openObjects.get(outermost);
        JsonStreamContext context = json.getParsingContext();
        int depth = context.getNestingDepth();
        boolean isDeep = depth > MAX_DEPTH;
        sink.reject(isDeep ? "value-too-deep" : "value-too-long", "", feature.offset(), in.fragment(feature.offset()));
        // A new parser gets the objects around the feature, and an empty collection in its place.
        var prefix = new StringBuilder("{\"features\":[]}");
        for (; !context.inRoot(); context = context.getParent()) {
            if (context.getNestingDepth() < feature.depth()) {
                prefix.insert(0, context.inArray() ? "[" : "{\"features\":");
            }
        }
        long at = start + json.currentLocation().getByteOffset();
        boolean isText = !isDeep && !limit.getOriginalMessage().startsWith("Number");
        long next = in.skipLevels(at, depth - feature.depth() + 1, isText, prefix.toString());
        if (next < 0) {
            report(
                    "The file is truncated in the feature at byte %,d. Everything before it was kept.",
                    feature.offset());
        }
        start = next - prefix.length();
        inCollection = false;
        open = false;
        return next >= 0;
    }

    /** Goes to the next feature after damage. @return whether there is one */
    private boolean resume(JsonParser json) throws IOException {
        long at = start + Math.max(json.currentLocation().getByteOffset(), 0);
        long next = in.goToFeature(Math.max(at, current.position() + 1), inCollection);
        if (next < 0 && damaged && !open) {
            return false;
        }
        report("The file is damaged at byte %,d. Everything readable before and after it was kept.", at);
        sink.reject("json-malformed", "", current.position(), in.fragment(current.position()));
        start = next - (inCollection ? 1 : 0);
        return next >= 0 && ++damages < MOST_DAMAGES;
    }

    private void readDocuments(JsonParser json) throws IOException {
        for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
            if (token == JsonToken.START_OBJECT) {
                readObject(json, document);
            } else if (token == JsonToken.START_ARRAY) {
                readMembers(json);
            } else {
                sink.reject("not-a-feature", "", offset(json), in.fragment(offset(json)));
            }
        }
    }

    /** Reads a feature, a collection of them, or a bare geometry, whose object has begun. */
    private void readObject(JsonParser json, Feature feature) throws IOException {
        feature.begin(offset(json));
        openObjects.add(new OpenObject(offset(json), json.getParsingContext().getNestingDepth()));
        current = feature;
        open = true;
        String type = "";
        boolean collection = false;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            JsonToken token = json.nextToken();
            switch (name) {
                case "type" -> type = json.getValueAsString("");
                case "features" -> {
                    collection = true;
                    if (token == JsonToken.START_ARRAY) {
                        readMembers(json);
                    }
                    json.skipChildren();
                    current = feature;
                }
                case "geometry" -> {
                    if (token == JsonToken.START_OBJECT) {
                        feature.geometry.read(json, sink);
                    }
                    json.skipChildren();
                }
                case "coordinates" -> feature.geometry.readCoordinates(json, sink);
                case "geometries" -> feature.geometry.readGeometries(json, sink);
                case "properties" -> {
                    if (token == JsonToken.START_OBJECT) {
                        feature.properties.read(json);
                    }
                    json.skipChildren();
                }
                case "bbox", "crs" -> json.skipChildren();
                default -> feature.properties.add(name, json);
            }
        }
        if (type.equals("Feature")) {
            sink.count("features");
        } else if (!collection) {
            feature.geometry.finish(0, type, sink);
        }
        if (!collection) {
            feature.end();
        }
        openObjects.removeLast();
        open = false;
    }

    private void readMembers(JsonParser json) throws IOException {
        inCollection = true;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken() == JsonToken.START_OBJECT) {
                readObject(json, member);
            } else {
                sink.reject("not-a-feature", "features", offset(json), in.fragment(offset(json)));
                json.skipChildren();
            }
        }
        inCollection = false;
    }
}
