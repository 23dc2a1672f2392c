package datapunk.lake.formats.twitter;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonTree;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;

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
        DataFile.Opened opened = DataFile.open(content.bytes());
        DataFile file = opened.file();
        if (MESSAGES.contains(file.name())) {
            readMessages(opened.json(), file, content, sink);
            return;
        }
        var elements = new JsonElementReader(opened.json(), Set.of(""), Set.of());
        var tweets = new Tweets(content, sink);
        switch (file.name()) {
            case LONG_TEXTS -> {
                var texts = new LongTexts(content, sink, tweets);
                try {
                    elements.forEach(sink, texts::add);
                } finally {
                    texts.write();
                }
            }
            case LIKES -> elements.forEach(sink, tweets::writeLike);
            default ->
                elements.forEach(sink, element -> {
                    sink.count("tweets");
                    tweets.writePost(file, element.within("tweet"), JsonTree.AbsentNode.MISSING);
                });
        }
    }

    /** Reads twice, because the names of groups, and who the owner is, can follow the messages. */
    private static void readMessages(InputStream json, DataFile file, Content content, Sink sink) throws IOException {
        var twice = new RewindableInput(json);
        try {
            var conversations = new Conversations();
            new JsonElementReader(twice, Conversations.NAMES, Set.of()).survey(conversations::add);
            DataFile.survey(
                    content,
                    "account.js",
                    (_, entry) -> entry.at("account", "accountId").text().ifPresent(conversations::setOwner));
            twice.rewind();
            new JsonElementReader(twice, Conversations.NAMES, Set.of())
                    .forEach(sink, new DirectMessages(file, content, sink, conversations)::write);
        } finally {
            twice.release();
        }
    }
}
