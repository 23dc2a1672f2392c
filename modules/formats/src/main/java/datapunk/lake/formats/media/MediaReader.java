package datapunk.lake.formats.media;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.documents.DocumentReader;
import datapunk.lake.formats.documents.HashedFile;
import datapunk.lake.formats.media.MediaType.Kind;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Sha256;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Reads media files of one kind, each into one item. A file's key is its size and its first bytes, and its name if it does
 * not say when it was taken. A checksum tells apart files with one key: scans may all begin alike.
 */
public abstract sealed class MediaReader implements FormatReader permits PhotoReader, SoundReader, VideoReader {
    private static final Feed FEED = Feed.measured("media");
    private final Kind kind;

    MediaReader(Kind kind) {
        this.kind = kind;
    }

    @Override
    public final boolean readsWholeArchives() {
        return true;
    }

    @Override
    public final boolean isInOrderOfTime() {
        return false;
    }

    /**
     * Version 2 reads XMP and IPTC, HEIC with its index at the end, and converts local times by position. Version 3
     * ignores false offsets, reads dates in names and rotations, and leaves out the thumbnail caches of other programs.
     * Version 4 hashes the whole file, and keeps a single file that has no date. Version 5 reads people and
     * their faces from XMP. Version 6 tells apart the parts of an iCloud export, and knows its deleted photos.
     */
    @Override
    public int version() {
        return 6;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE);
    }

    /** Earlier versions took the thumbnails of other programs for photos. */
    @Override
    public int oldestCorrectVersion() {
        return 3;
    }

    @Override
    public final int certainty(ContentHead head) {
        return MediaType.of(head)
                .filter(type -> type.kind() == kind)
                .map(MediaType::certainty)
                .orElse(0);
    }

    @Override
    public final void read(Content content, Sink sink) throws IOException {
        if (!MediaFolders.skip(content, sink)) {
            var file = new HashedFile(content.bytes(), content.size());
            var attributes = new AttributesBuilder();
            ItemRecord.Builder item = describe(content.from(file), attributes, sink);
            file.finish();
            file.addHashes(item.build().id(), attributes);
            sink.count("files");
            sink.record(item.attributes(attributes.build()).build());
            file.throwIfDamaged();
        }
    }

    /** Reads only as much of a file as its metadata needs, so that its item has no hashes. */
    public final void readMetadata(Content content, Sink sink) throws IOException {
        if (!MediaFolders.skip(content, sink)) {
            var attributes = new AttributesBuilder();
            sink.record(describe(content, attributes, sink)
                    .attributes(attributes.build())
                    .build());
        }
    }

    private static ItemRecord.Builder describe(Content content, AttributesBuilder attributes, Sink sink)
            throws IOException {
        var bytes = new MediaBytes(content.bytes());
        var facts = new MediaFacts();
        MediaType type = MediaType.of(new ContentHead(bytes.head())).orElse(MediaType.JPEG);
        readFacts(type, bytes, facts);
        facts.finish(content.name(), new ZonelessTimes(content.options(), sink));
        long size = content.size() < 0 ? bytes.length() : content.size();
        return item(content, type, size, bytes.head(), facts, attributes);
    }

    static void readFacts(MediaType type, MediaBytes bytes, MediaFacts facts) throws IOException {
        try {
            if (type.kind() == Kind.PHOTO) {
                PhotoFile.read(type, bytes, facts);
            } else if (type.isMadeOfBoxes()) {
                BoxFile.read(bytes, false, facts);
            }
        } catch (EOFException e) {
            // It is cut or says nonsense; what it said before holds.
        }
    }

    private static ItemRecord.Builder item(
            Content content, MediaType type, long size, byte[] head, MediaFacts facts, AttributesBuilder attributes) {
        String name = Content.alike(content.name());
        MediaFolders.addLocation(content, MediaFolders.hasSidecar(content), attributes);
        attributes.put("type", type.mime());
        attributes.putJson("bytes", Long.toString(size));
        facts.addTo(attributes);
        if (type.wasDocument()) {
            DocumentReader.addFormerItem(content, size, head, attributes);
        }
        return ItemRecord.of(FEED, ObservationKind.MEDIA, 0)
                .key(size, new Sha256().add(head).id(), facts.hasOwnTime() ? "" : name)
                .at(facts.time())
                .shape(facts.position())
                .title(name)
                .body(facts.text())
                .people(facts.names())
                .media(name.isEmpty() ? List.of() : List.of(content.name()));
    }
}
