package datapunk.lake.formats.meta;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.RecentCounts;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.post.Post;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What the posts of Facebook and Instagram have in common, for one file. */
final class MetaPosts {
    /** Access data, which stays in the original file. */
    private static final Set<String> DROPPED = Set.of("upload_ip", "device_id");

    private final Content content;
    private final Sink sink;
    private final RecentCounts ordinals = new RecentCounts();

    MetaPosts(Content content, Sink sink) {
        this.content = content;
        this.sink = sink;
    }

    /**
     * Passes on each post. A download with a single post has it without an array.
     *
     * @param lists the names of arrays of posts; empty for a file that is one
     */
    void forEach(Set<String> lists, Consumer<JsonElement> each) throws IOException {
        byte[] start = content.bytes().readNBytes(ContentHead.LENGTH);
        JsonOutline outline = JsonOutline.of(new ContentHead(start));
        boolean isSingle = outline.root() == JsonOutline.Root.OBJECT && Collections.disjoint(outline.names(), lists);
        InputStream in = new SequenceInputStream(new ByteArrayInputStream(start), content.bytes());
        if (isSingle) {
            in = new SequenceInputStream(Collections.enumeration(List.of(bracket('['), in, bracket(']'))));
        }
        new JsonElementReader(in, lists, DROPPED).forEach(sink, element -> {
            sink.count("posts");
            each.accept(element);
        });
    }

    private static InputStream bracket(char c) {
        return new ByteArrayInputStream(new byte[] {(byte) c});
    }

    /** Attaches a picture or video. Where it was taken becomes the location of a post that has none. */
    void attach(JsonTree medium, Post post) {
        String uri = Mojibake.text(medium.get("uri"));
        post.link(uri);
        post.attach(MetaMessages.attachment(uri, Attachment.typeOf(uri), content));
        JsonTree metadata = medium.get("media_metadata").firstOf("photo_metadata", "video_metadata");
        for (JsonTree exif : metadata.get("exif_data").items()) {
            post.locate(exif.get("longitude"), exif.get("latitude"));
        }
        post.locate(metadata.get("longitude"), metadata.get("latitude"));
    }

    /** Sets the text of a post, and keeps the captions of its pictures that say something else. */
    static void setText(Post post, String text, List<String> captions) {
        List<String> stated =
                captions.stream().filter(one -> !one.isEmpty()).distinct().toList();
        String shown = text.isEmpty() && !stated.isEmpty() ? stated.getFirst() : text;
        post.text(shown);
        post.link(shown);
        post.put("captions", stated.stream().filter(one -> !one.equals(shown)).collect(Collectors.joining("\n")));
    }

    /**
     * Writes a post. Posts have no ID and their texts can be edited, so those with the same time are numbered.
     *
     * @param section distinguishes the posts of files that never overlap
     */
    void write(Post post, long time, String section) {
        post.write(sink, section, ordinals.add(time, section));
    }
}
