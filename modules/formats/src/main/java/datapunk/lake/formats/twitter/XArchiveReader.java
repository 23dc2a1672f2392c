package datapunk.lake.formats.twitter;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the posts, likes and direct messages in an archive of X. */
public final class XArchiveReader implements FormatReader {
    private static final Set<String> POSTS = Set.of(
            DataFile.MONTHLY,
            "tweet",
            "tweets",
            "community_tweet",
            "twitter_circle_tweet",
            "deleted_tweet",
            "deleted_tweets");
    private static final Set<String> MESSAGES =
            Set.of("direct_message", "direct_messages", "direct_message_group", "direct_messages_group");
    private static final String LONG_TEXTS = "note_tweet";
    private static final String LIKES = "like";

    @Override
    public String format() {
        return "x-archive";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "X (Twitter)",
                "X, “Settings and privacy”, “Your account”, “Download an archive of your data”",
                "posts with their links, mentions, pictures and location, also from the monthly files of old archives;"
                        + " the full text of long posts; likes, which have no time; direct messages, whose senders are"
                        + " only account numbers",
                "the outlines of places; followers, lists, the tweets.csv of old archives and the other files, which"
                        + " are kept as documents");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        if (!head.startsWith('w') && !head.startsWith('G')) {
            return 0;
        }
        String name =
                DataFile.of(head.latin1(DataFile.HEAD)).map(DataFile::name).orElse("");
        return POSTS.contains(name) || MESSAGES.contains(name) || name.equals(LONG_TEXTS) || name.equals(LIKES)
                ? CERTAIN
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] head = content.bytes().readNBytes(DataFile.HEAD);
        DataFile file =
                DataFile.of(new String(head, StandardCharsets.ISO_8859_1)).orElse(new DataFile("", 0));
        // Blanks keep the offsets of the entries.
        Arrays.fill(head, 0, file.start(), (byte) ' ');
        var json = new SequenceInputStream(new ByteArrayInputStream(head), content.bytes());
        if (MESSAGES.contains(file.name())) {
            readMessages(json, file, content, sink);
            return;
        }
        var tweets = new Tweets(file, content, sink);
        Consumer<JsonElement> write = switch (file.name()) {
            case LONG_TEXTS -> tweets::writeLongText;
            case LIKES -> tweets::writeLike;
            default -> tweets::writePost;
        };
        new JsonElementReader(json, Set.of(""), Set.of()).forEach(sink, write);
    }

    /** Reads twice, because only all conversations together show who the owner is. */
    private static void readMessages(InputStream json, DataFile file, Content content, Sink sink) throws IOException {
        var twice = new RewindableInput(json);
        try {
            var conversations = new Conversations();
            new JsonElementReader(twice, Conversations.NAMES, Set.of()).survey(conversations::add);
            twice.rewind();
            new JsonElementReader(twice, Conversations.NAMES, Set.of())
                    .forEach(sink, new DirectMessages(file, content, sink, conversations)::write);
        } finally {
            twice.release();
        }
    }
}
