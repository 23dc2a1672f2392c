package datapunk.lake.formats.twitter;

import static datapunk.lake.formats.chat.ChatFiles.attribute;
import static datapunk.lake.formats.chat.ChatFiles.bodies;
import static datapunk.lake.formats.chat.ChatFiles.identities;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.chat.ChatFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XArchiveReaderTest {
    private static final String TWEETS = ChatFiles.sample("x-archive.js");
    private static final String MESSAGES = ChatFiles.sample("x-archive.messages.js");

    private static CollectingSink read(String text) {
        assertEquals("x-archive", ChatFiles.format(text));
        return CollectingSink.of(new XArchiveReader(), text);
    }

    @Test
    void aPostHasItsMentionsLinksFilesAndPlace() {
        CollectingSink sink = read(TWEETS);
        ItemRecord post = sink.items().getFirst();

        assertEquals(
                new Texts(
                        "",
                        "@ben Tea & cake <3 https://t.co/a1 https://t.co/b2",
                        List.of("Ben Okafor", "@ben"),
                        List.of("https://example.org/tea"),
                        List.of(
                                "tweets_media/1642468000000000001-Fs1.jpg",
                                "tweets_media/1642468000000000001-best.mp4")),
                post.texts());
        assertEquals(Optional.of(Shape.point(135.77, 35.01)), post.shape());
        assertEquals(TWEETS.indexOf('{'), post.position());
        assertEquals(List.of("Kyoto", ""), attribute(sink, "place"));
        assertEquals(List.of("", "true"), attribute(sink, "repost"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Grailbird.data.tweets_2023_04 = \n [{'id':1642100000000000002,'created_at':'2023-04-01 08:00:00 +0000'}]",
                "\ufeffwindow.YTD.tweet.part12=[{'id_str':'1642100000000000002','created_at':'Sat Apr 01 10:00:00 +0200 2023'}]"
            })
    void archivesOfAllAgesGiveTheSamePost(String text) {
        assertEquals(1, read(text).items().size());
        assertTrue(identities(read(TWEETS)).containsAll(identities(read(text))));
    }

    @Test
    void midnightInAnEarlyMonthlyFileIsOnlyADate() {
        CollectingSink sink =
                read("Grailbird.data.tweets_2009_04 = [{'id':1,'created_at':'2009-04-01 00:00:00 +0000'}]");

        assertEquals(List.of("true"), attribute(sink, "allDay"));
        assertEquals(1, sink.assumptions.size());
    }

    @Test
    void aLikeHasNoTimeAndALongPostItsWholeText() {
        CollectingSink likes = read(ChatFiles.sample("x-archive.likes.js"));
        CollectingSink notes = read("""
                window.YTD.note_tweet.part0 = [{'noteTweet':{'noteTweetId':'5','createdAt':'2024-01-30T08:14:27.000Z',
                  'core':{'text':'All of it'}}}, {'noteTweet':{'createdAt':'2024-01-30T08:14:27.000Z'}}]""");

        assertEquals(Span.TIMELESS, likes.only(ObservationKind.POST).span());
        assertEquals(1, likes.assumptions.size());
        assertEquals(List.of("All of it"), bodies(notes));
        assertEquals(List.of("id-missing "), notes.reasons());
        assertEquals(1, notes.assumptions.size());
    }

    @Test
    void theOwnerIsTheAccountInAllConversations() {
        CollectingSink sink = read(MESSAGES);
        CollectingSink cut = read(MESSAGES.substring(0, MESSAGES.indexOf("Lunch")));

        assertEquals(List.of("Fish & chips?", "Lunch?", "Hello"), bodies(sink));
        assertEquals(List.of("in", "out", "in"), attribute(sink, "direction"));
        assertEquals("22", sink.items().getFirst().texts().title());
        assertEquals(List.of(""), attribute(cut, "direction"));
        assertEquals(1, cut.partial.size());
        assertTrue(identities(sink).containsAll(identities(cut)));
    }

    @Test
    void aGroupHasItsLatestName() {
        CollectingSink sink = read("""
                window.YTD.direct_messages_group.part0 = [{'dmConversation':{'conversationId':'5','messages':[
                  {'messageCreate':{'id':'1','senderId':'7','text':'Hi','createdAt':'2023-04-03T09:00:00.000Z'}},
                  {'conversationNameUpdate':{'name':'Hikers','createdAt':'2023-04-02T09:00:00.000Z'}},
                  {'conversationNameUpdate':{'name':'Walkers','createdAt':'2023-04-01T09:00:00.000Z'}}]}}]""");

        assertEquals("Hikers", sink.items().getFirst().texts().title());
        assertEquals(List.of("", "true", "true"), attribute(sink, "system"));
    }

    @Test
    void listsOfHeadersAreNoPostsOrMessages() {
        assertEquals("", ChatFiles.format(TWEETS.replace("tweets.part0", "tweet_headers.part0")));
        assertEquals("", ChatFiles.format(MESSAGES.replace("direct_messages", "direct_message_headers")));
    }
}
