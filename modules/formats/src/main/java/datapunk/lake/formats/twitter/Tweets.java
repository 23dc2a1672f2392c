package datapunk.lake.formats.twitter;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.post.Post;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Span;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Writes the posts, the full texts of long posts, or the likes of one file. */
final class Tweets {
    private static final Feed POSTS = new Feed("x", Feed.Precision.SECOND, false);
    private static final Feed LIKES = new Feed("x.likes", Feed.Precision.SECOND, false);
    private static final long DAY = 86_400_000;
    private static final Set<String> READ = Set.of(
            "id",
            "id_str",
            "created_at",
            "full_text",
            "text",
            "display_text_range",
            "entities",
            "extended_entities",
            "geo",
            "coordinates",
            "place",
            "user",
            "in_reply_to_status_id",
            "in_reply_to_status_id_str",
            "in_reply_to_user_id");

    private final Content content;
    private final Sink sink;

    Tweets(Content content, Sink sink) {
        this.content = content;
        this.sink = sink;
    }

    /**
     * Writes a post of this file.
     *
     * @param note its whole text, if it is a long post and that is known
     */
    void writePost(DataFile file, JsonElement element, JsonTree note) {
        JsonTree tweet = element.tree();
        String written = text(tweet.get("created_at"));
        OptionalLong time = TweetTime.millis(written);
        String id = text(tweet.firstOf("id_str", "id"));
        if (!isValid(element, time, "created_at", id)) {
            return;
        }
        long start = time.getAsLong();
        boolean isDate = TweetTime.isDate(written);
        var post = new Post(POSTS, isDate ? Span.between(start, start + DAY) : Span.at(start), element.position());
        if (isDate) {
            post.mark("allDay");
            sink.assumed("This archive has only the dates of posts before November 2010. A newer archive has their"
                    + " times, and would add them a second time.");
        }
        String text = DataFile.unescaped(tweet.firstOf("full_text", "text"));
        post.text(text);
        post.put("url", address(id));
        post.put("replyTo", text(tweet.firstOf("in_reply_to_status_id_str", "in_reply_to_status_id")));
        if (text.startsWith("RT @") || tweet.get("retweeted_status").isPresent()) {
            post.mark("repost");
        }
        addPlace(tweet, post);
        addEntities(file, tweet, id, post);
        if (note.isPresent()) {
            addLongText(note, post);
        }
        if (tweet.at("entities", "urls").items().isEmpty()) {
            // Posts before 2011 have their addresses only in the text.
            post.link(text.replace("://t.co/", " "));
        }
        post.putOthers(tweet, READ, UnaryOperator.identity());
        post.write(sink, id);
    }

    /** Writes the whole text of a long post whose beginning was not found. */
    void writeLongText(JsonElement element) {
        JsonTree note = element.tree();
        OptionalLong time = TimestampParser.millis(text(note.get("createdAt")));
        String id = text(note.get("noteTweetId"));
        if (isValid(element, time, "createdAt", id)) {
            var post = new Post(POSTS, Span.at(time.getAsLong()), element.position());
            addLongText(note, post);
            post.write(sink, "note", id);
        }
    }

    private static void addLongText(JsonTree note, Post post) {
        post.text(text(note.at("core", "text")));
        note.at("core", "urls").items().forEach(url -> post.link(text(url.get("expandedUrl"))));
        note.at("core", "mentions").items().forEach(one -> post.mention(handle(one.get("screenName"))));
        post.putOthers(note, Set.of("createdAt", "core"), UnaryOperator.identity());
    }

    void writeLike(JsonElement wrapped) {
        sink.count("likes");
        JsonElement element = wrapped.within("like");
        JsonTree like = element.tree();
        String id = text(like.get("tweetId"));
        if (id.isEmpty()) {
            rejectId(element);
            return;
        }
        sink.assumed("Likes have no time in the archive. Search finds them, but they are on no day.");
        var post = new Post(LIKES, Span.TIMELESS, element.position());
        post.text(DataFile.unescaped(like.get("fullText")));
        post.mark("liked");
        post.put("url", address(id));
        post.link(like.get("expandedUrl").text().orElseGet(() -> address(id)));
        post.putOthers(like, Set.of("tweetId", "fullText", "expandedUrl"), UnaryOperator.identity());
        post.write(sink, id);
    }

    private boolean isValid(JsonElement element, OptionalLong time, String timeField, String id) {
        if (time.isEmpty()) {
            element.rejectTime(sink, timeField);
        } else if (id.isEmpty()) {
            rejectId(element);
        }
        return time.isPresent() && !id.isEmpty();
    }

    private void rejectId(JsonElement element) {
        sink.reject(element.rejectReason().orElse("id-missing"), "", element.position(), element.fragment());
    }

    private static void addPlace(JsonTree tweet, Post post) {
        List<JsonTree> lonLat = tweet.at("coordinates", "coordinates").items();
        List<JsonTree> latLon = tweet.at("geo", "coordinates").items();
        if (lonLat.size() == 2) {
            post.locate(lonLat.getFirst(), lonLat.getLast());
        }
        if (latLon.size() == 2) {
            post.locate(latLon.getLast(), latLon.getFirst());
        }
        post.put("place", text(tweet.get("place").firstOf("full_name", "name")));
    }

    private void addEntities(DataFile file, JsonTree tweet, String id, Post post) {
        for (JsonTree mention : tweet.at("entities", "user_mentions").items()) {
            post.mention(text(mention.get("name")));
            post.mention(handle(mention.get("screen_name")));
        }
        for (JsonTree url : tweet.at("entities", "urls").items()) {
            post.link(text(url.firstOf("expanded_url", "url")));
        }
        for (JsonTree medium :
                tweet.firstOf("extended_entities", "entities").get("media").items()) {
            post.link(text(medium.get("expanded_url")));
            // Of a video, the archive has the best version.
            JsonTree address = medium.at("video_info", "variants").items().stream()
                    .max(Comparator.comparingDouble(
                            one -> one.get("bitrate").number().orElse(-1)))
                    .map(best -> best.get("url"))
                    .orElseGet(() -> medium.firstOf("media_url_https", "media_url"));
            post.attach(file.attachment(id, text(address), content));
        }
    }

    private static String address(String id) {
        return "https://x.com/i/web/status/" + id;
    }

    private static String handle(JsonTree screenName) {
        return screenName.nonBlankText().map(name -> "@" + name).orElse("");
    }

    private static String text(JsonTree value) {
        return value.text().orElse("");
    }
}
