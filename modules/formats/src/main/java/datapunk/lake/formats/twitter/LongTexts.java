package datapunk.lake.formats.twitter;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Joins the whole texts of long posts with the posts, which are in other files and have only the beginning. The IDs differ,
 * so they are matched by time and first letters. The result has the key of the post and more fields, so it is the version
 * that is shown.
 */
final class LongTexts {
    private static final int MAX_CHARACTERS = 4 << 20;
    private static final int OPENING = 40;

    /** A post has the names that it replies to, and its own short addresses. */
    private static final Pattern IGNORED = Pattern.compile("https?://\\S+|@\\w+|[^\\p{L}\\p{N}]");

    private record Match(long second, String opening) {
        static Match of(long millis, String text) {
            String letters = IGNORED.matcher(text).replaceAll("");
            return new Match(millis / 1000, letters.substring(0, Math.min(OPENING, letters.length())));
        }
    }

    private final Content content;
    private final Sink sink;
    private final Tweets tweets;
    private final Map<Match, JsonElement> waiting = new LinkedHashMap<>();
    private final Set<Long> seconds = new HashSet<>();
    private long characters;

    LongTexts(Content content, Sink sink, Tweets tweets) {
        this.content = content;
        this.sink = sink;
        this.tweets = tweets;
    }

    void add(JsonElement wrapped) {
        sink.count("noteTweets");
        JsonElement element = wrapped.within("noteTweet");
        JsonTree note = element.tree();
        OptionalLong time = TimestampParser.millis(note.get("createdAt").text().orElse(""));
        Match match = Match.of(time.orElse(0), note.at("core", "text").text().orElse(""));
        if (time.isEmpty() || waiting.putIfAbsent(match, element) != null) {
            tweets.writeLongText(element);
            return;
        }
        seconds.add(match.second());
        characters += JsonTreeWriter.toText(note).length();
        if (characters > MAX_CHARACTERS) {
            write();
        }
    }

    /** Writes the texts that were added. */
    void write() {
        if (waiting.isEmpty()) {
            return;
        }
        DataFile.survey(content, "community-tweet.js", this::join);
        int part = 0;
        while (DataFile.survey(content, part == 0 ? "tweets.js" : "tweets-part" + part + ".js", this::join)) {
            part++;
        }
        if (!waiting.isEmpty()) {
            sink.assumed("Long posts whose beginning was not found in tweets.js were stored as posts of their own."
                    + " They are joined if both files are imported together, in the zip or in a folder.");
        }
        waiting.values().forEach(tweets::writeLongText);
        waiting.clear();
        seconds.clear();
        characters = 0;
    }

    private void join(DataFile file, JsonTree entry) {
        JsonTree tweet = entry.get("tweet");
        long time = TweetTime.millis(tweet.get("created_at").text().orElse("")).orElse(0);
        for (long near : new long[] {time, time - 1000, time + 1000}) {
            JsonElement note = seconds.contains(near / 1000)
                    ? waiting.remove(Match.of(near, DataFile.unescaped(tweet.get("full_text"))))
                    : null;
            if (note != null) {
                tweets.writePost(file, new JsonElement("", note.position(), tweet, Optional.empty(), ""), note.tree());
                return;
            }
        }
    }
}
