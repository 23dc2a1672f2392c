package datapunk.lake.formats.youtube;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the lists that YouTube gave as JSON until 2021: films that a person liked, put on a playlist or uploaded, and
 * channels that they subscribed to. {@link YoutubeListsReader} reads the tables that came after them; both state the same
 * observations.
 */
public final class YoutubeLikesReader implements FormatReader {
    /** Everything here and in the tables. */
    static final Feed FEED = new Feed("google.youtube", Feed.Precision.SECOND, false);

    @Override
    public String format() {
        return "google-youtube-likes";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "YouTube likes (until 2021)",
                "Google Takeout, “YouTube and YouTube Music”",
                "videos that you liked, added to a playlist or uploaded; subscribed channels",
                "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        boolean list = outline.root() == JsonOutline.Root.ARRAY && outline.hasAny("snippet");
        return list ? outline.hasAny("contentDetails", "kind", "etag") ? 80 : 40 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var elements = new JsonElementReader(content.bytes(), Set.of(""), Set.of());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            sink.count(nameOf(element.tree()));
            JsonTree published = element.tree().at("snippet", "publishedAt");
            OptionalLong time = YoutubeValue.time(published.text().orElse(""));
            if (element.rejectReason().isPresent()) {
                sink.reject(element.rejectReason().get(), "", element.position(), element.fragment());
            } else if (time.isEmpty()) {
                String reason = published.isPresent() ? "time-invalid" : "time-missing";
                sink.reject(reason, "publishedAt", element.position(), element.fragment());
            } else {
                sink.record(item(element, time));
            }
        }
        elements.damage().ifPresent(sink::partial);
    }

    /** What an element is, as its kind and the beginning of its playlist say. */
    private static String nameOf(JsonTree tree) {
        String kind = tree.get("kind").text().orElse("");
        String list = tree.at("snippet", "playlistId").text().orElse("LL");
        return switch (kind) {
            case "youtube#subscription" -> "subscriptions";
            case "youtube#playlist" -> "playlists";
            case "youtube#video" -> "uploads";
            default ->
                list.startsWith("PL") || list.startsWith("FL") || list.startsWith("WL") ? "playlistItems" : "likes";
        };
    }

    private static ItemRecord item(JsonElement element, OptionalLong time) {
        JsonTree tree = element.tree();
        JsonTree snippet = tree.get("snippet");
        Optional<String> channel = snippet.at("resourceId", "channelId").nonBlankText();
        Optional<String> video = tree.at("contentDetails", "videoId")
                .nonBlankText()
                .or(() -> snippet.at("resourceId", "videoId").nonBlankText());
        String id =
                video.or(() -> channel).or(() -> tree.get("id").nonBlankText()).orElse("");
        String title = snippet.get("title").text().orElse("");
        return ItemRecord.of(FEED, ObservationKind.APP_USE, element.position())
                .at(time)
                .key(id.isEmpty() ? title : id)
                .title(title)
                .body(snippet.get("description").text().orElse(""))
                .links(video.map(YoutubeValue::link)
                        .or(() -> channel.map(c -> "https://www.youtube.com/channel/" + c))
                        .map(List::of)
                        .orElse(List.of()))
                .attributes(
                        JsonTreeWriter.toText(tree.without("snippet", "title").without("snippet", "description")))
                .build();
    }
}
