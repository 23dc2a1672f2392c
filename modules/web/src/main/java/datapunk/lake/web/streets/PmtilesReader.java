package datapunk.lake.web.streets;

import datapunk.lake.web.streets.StreetMap.Content;
import datapunk.lake.web.streets.StreetMap.Schema;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** Reads what a PMTiles file says about itself, in constant memory however large it is. Blocks; for worker threads. */
final class PmtilesReader {
    /** Longer descriptions say nothing about layers that the lake needs, bytes. */
    private static final int MAX_METADATA = 4 * 1024 * 1024;

    /** The data of both schemas is of OpenStreetMap, whose licence wants it named. */
    private static final String ATTRIBUTION = "© OpenStreetMap contributors";

    private static final String DAMAGED = "This file is damaged: its metadata cannot be read. Download it again.";

    private PmtilesReader() {}

    /** Describes a file; one that cannot be shown has a sentence that says why. */
    static StreetMap read(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        try (var channel = FileChannel.open(file)) {
            long bytes = channel.size();
            var header = new PmtilesHeader(part(channel, 0, PmtilesHeader.BYTES), bytes);
            Optional<String> problem = header.problem();
            if (problem.isPresent()) {
                return StreetMap.unusable(name, bytes, problem.get());
            }
            Optional<MapDescription> description = description(channel, header);
            if (description.isEmpty()) {
                return StreetMap.unusable(name, bytes, DAMAGED);
            }
            Set<String> layers = description.get().layers();
            String attribution = description.get().attribution();
            return schema(layers)
                    .map(schema -> StreetMap.shown(name, bytes, content(schema, header, attribution)))
                    .orElseGet(() -> StreetMap.unusable(name, bytes, strangeLayers(layers)));
        }
    }

    static byte[] part(FileChannel channel, long offset, int bytes) throws IOException {
        return Channels.newInputStream(channel.position(offset)).readNBytes(bytes);
    }

    private static Optional<MapDescription> description(FileChannel channel, PmtilesHeader header) throws IOException {
        if (header.metadataBytes() > MAX_METADATA) {
            return Optional.empty();
        }
        byte[] stored = part(channel, header.metadataOffset(), (int) header.metadataBytes());
        try (InputStream in = header.isMetadataZipped()
                ? new GZIPInputStream(new ByteArrayInputStream(stored))
                : new ByteArrayInputStream(stored)) {
            return Optional.of(MapDescription.read(new ByteArrayInputStream(in.readNBytes(MAX_METADATA))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<Schema> schema(Set<String> layers) {
        if (layers.contains("transportation")) {
            return Optional.of(Schema.OPENMAPTILES);
        }
        return layers.containsAll(Set.of("earth", "roads")) ? Optional.of(Schema.PROTOMAPS) : Optional.empty();
    }

    private static String strangeLayers(Set<String> layers) {
        String found = layers.isEmpty()
                ? "lists no layers"
                : "has the layers " + String.join(", ", layers.stream().limit(5).toList());
        return "This file " + found + ". Only the Protomaps and OpenMapTiles schemas are supported.";
    }

    private static Content content(Schema schema, PmtilesHeader header, String attribution) {
        return new Content(
                schema,
                header.bounds(),
                header.minZoom(),
                header.maxZoom(),
                attribution.isEmpty() ? ATTRIBUTION : attribution);
    }
}
