package datapunk.lake.formats.meta;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.UnixTimes;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.post.Post;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the posts in a download of Facebook: those on the profile and those in groups. */
public final class FacebookPostsReader implements FormatReader {
    private static final Feed FEED = new Feed("facebook", Feed.Precision.SECOND, false);
    private static final String TIME = "timestamp";
    private static final String IN_GROUPS = "group_posts_v2";
    private static final Set<String> LISTS = Set.of("", "status_updates", "status_updates_v2", IN_GROUPS);
    private static final Set<String> READ = Set.of(TIME, "data", "attachments", "tags");

    /** Reactions and comments have the same outer shape as posts. */
    private static final Pattern OTHER_DATA =
            Pattern.compile("\"data\"\\s*:\\s*\\[\\s*\\{\\s*\"(?:reaction|comment)\"");

    private static final Pattern POST_DATA = Pattern.compile(
            "\"data\"\\s*:\\s*\\[\\s*\\{\\s*\"(?:post|update_timestamp|backdated_timestamp|media|place|external_context)\"");

    @Override
    public String format() {
        return "facebook-posts";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Facebook posts",
                "Meta's Accounts Center, “Export your information”, “Posts”, in the format JSON",
                "posts on the profile and in groups, with their text, pictures, links, tagged people and place (tested"
                        + " only on excerpts of a real download)",
                "camera data and IP addresses of pictures; comments, reactions, albums and stories");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.hasAny(IN_GROUPS)) {
            return CERTAIN;
        }
        boolean hasShape = outline.hasAny("status_updates", "status_updates_v2")
                || (outline.hasAny(TIME) && outline.hasAny("data", "attachments"));
        return hasShape
                        && POST_DATA.matcher(head.text()).find()
                        && !OTHER_DATA.matcher(head.text()).find()
                ? 90
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var posts = new MetaPosts(content, sink);
        posts.forEach(LISTS, element -> {
            OptionalLong time =
                    UnixTimes.millis(element.tree().get(TIME).number().orElse(0));
            if (time.isEmpty()) {
                element.rejectTime(sink, TIME);
                return;
            }
            var post = new Post(FEED, Span.at(time.getAsLong()), element.position());
            fill(post, element.tree(), posts);
            posts.write(post, time.getAsLong(), element.name().equals(IN_GROUPS) ? "group" : "");
        });
    }

    private static void fill(Post post, JsonTree source, MetaPosts posts) {
        Map<String, List<JsonTree>> parts = parts(source);
        for (JsonTree place : parts.getOrDefault("place", List.of())) {
            post.locate(place.at("coordinate", "longitude"), place.at("coordinate", "latitude"));
        }
        parts.getOrDefault("place", List.of()).stream()
                .findFirst()
                .ifPresent(place -> post.put("place", Mojibake.text(place.get("name"))));
        List<JsonTree> media = parts.getOrDefault("media", List.of());
        media.forEach(medium -> posts.attach(medium, post));
        MetaPosts.setText(
                post,
                parts.getOrDefault("post", List.of()).stream()
                        .map(Mojibake::text)
                        .collect(Collectors.joining("\n")),
                media.stream()
                        .map(medium -> Mojibake.text(medium.get("description")))
                        .toList());
        parts.getOrDefault("external_context", List.of()).forEach(link -> post.link(Mojibake.text(link.get("url"))));
        for (JsonTree tag : source.get("tags").items()) {
            post.mention(Mojibake.text(tag.names().isEmpty() ? tag : tag.get("name")));
        }
        post.putOthers(source, READ, Mojibake::repair);
        parts.forEach((name, values) -> {
            if (!name.equals("post")
                    && !name.equals("media")
                    && !source.get(name).isPresent()) {
                post.putOther(
                        name,
                        values.size() == 1 ? values.getFirst() : new JsonTree.ArrayNode(values),
                        Mojibake::repair);
            }
        });
    }

    /** The values in the lists of a post and of its attachments, by their names. */
    private static Map<String, List<JsonTree>> parts(JsonTree source) {
        Map<String, List<JsonTree>> parts = new TreeMap<>();
        Stream.concat(Stream.of(source), source.get("attachments").items().stream())
                .flatMap(holder -> holder.get("data").items().stream())
                .forEach(entry -> entry.names()
                        .forEach(name -> parts.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(entry.get(name))));
        return parts;
    }
}
