package datapunk.lake.formats.meta;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.UnixTimes;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.post.Post;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the posts, reels and stories in a download of Instagram. */
public final class InstagramPostsReader implements FormatReader {
    private static final Feed FEED = new Feed("instagram", Feed.Precision.SECOND, false);
    private static final String TIME = "creation_timestamp";
    private static final String STORIES = "ig_stories";
    private static final Set<String> LISTS =
            Set.of("", STORIES, "ig_reels_media", "ig_archived_post_media", "ig_igtv_media");
    private static final Set<String> READ = Set.of(TIME, "title", "media", "uri", "media_metadata");
    private static final Pattern MENTION = Pattern.compile("(?<![\\w.@/])@\\w(?:[\\w.]{0,28}\\w)?");

    @Override
    public String format() {
        return "instagram-posts";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Instagram posts",
                "Meta's Accounts Center, “Export your information”, “Media”, in the format JSON",
                "posts, reels and stories with their caption, pictures and location (posts were tested on excerpts of a"
                        + " real download; reels and stories were not tested on a real file)",
                "camera data and device IDs of pictures; comments and likes; the media.json of downloads before 2021");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() == JsonOutline.Root.OBJECT
                && !Collections.disjoint(outline.names(), LISTS)
                && !outline.hasAny("")) {
            return CERTAIN;
        }
        // Many other files of Meta have a list of media beside their own time.
        boolean hasShape = outline.hasAny("media") && !outline.hasAny("timestamp", "label_values", "string_map_data");
        return hasShape && head.text().contains("\"uri\"") && head.text().contains('"' + TIME + '"') ? 85 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var posts = new MetaPosts(content, sink);
        posts.forEach(LISTS, element -> write(element, posts, sink));
    }

    private static void write(JsonElement element, MetaPosts posts, Sink sink) {
        JsonTree source = element.tree();
        // A story is its own picture, and a post with one picture has its time and caption there.
        List<JsonTree> media = source.get("uri").isPresent()
                ? List.of(source)
                : source.get("media").items();
        JsonTree first = media.isEmpty() ? source : media.getFirst();
        OptionalLong time = UnixTimes.millis(
                source.get(TIME).number().orElse(first.get(TIME).number().orElse(0)));
        if (time.isEmpty()) {
            element.rejectTime(sink, TIME);
            return;
        }
        var post = new Post(FEED, Span.at(time.getAsLong()), element.position());
        media.forEach(medium -> posts.attach(medium, post));
        String text = Mojibake.text(source.get("title"));
        List<String> captions =
                media.stream().map(medium -> Mojibake.text(medium.get("title"))).toList();
        MetaPosts.setText(post, text, captions);
        MENTION.matcher(text + "\n" + String.join("\n", captions))
                .results()
                .forEach(found -> post.mention(found.group()));
        boolean isStory = element.name().equals(STORIES);
        if (isStory) {
            post.mark("story");
        }
        post.putOthers(source, READ, Mojibake::repair);
        first.names().stream()
                .filter(name -> !READ.contains(name) && !source.get(name).isPresent())
                .forEach(name -> post.putOther(name, first.get(name), Mojibake::repair));
        posts.write(post, time.getAsLong(), isStory ? "story" : "");
    }
}
