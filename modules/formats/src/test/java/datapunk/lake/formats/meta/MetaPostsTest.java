package datapunk.lake.formats.meta;

import static datapunk.lake.formats.chat.ChatFiles.attribute;
import static datapunk.lake.formats.chat.ChatFiles.bodies;
import static datapunk.lake.formats.chat.ChatFiles.identities;
import static datapunk.lake.formats.chat.ChatFiles.times;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.chat.ChatFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Texts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetaPostsTest {
    private static final String FACEBOOK = ChatFiles.sample("facebook-posts.json");
    private static final String INSTAGRAM = ChatFiles.sample("instagram-posts.json");

    private static CollectingSink read(String text) {
        String format = ChatFiles.format(text.replace('\'', '"'));
        return CollectingSink.of(FormatReaders.standard().named(format).orElseThrow(), text);
    }

    @Test
    void aFacebookPostHasItsPlacePeopleAndPictures() {
        CollectingSink sink = read(FACEBOOK);
        ItemRecord post = sink.items().getFirst();

        assertEquals(
                new Texts(
                        "",
                        "Un café at the summit",
                        List.of("Renée Dubois", "Ben Okafor"),
                        List.of(),
                        List.of("posts/media/Mobile_1/summit.jpg")),
                post.texts());
        assertEquals(Optional.of(Shape.point(10.9863, 47.421)), post.shape());
        assertEquals(List.of("Zugspitze", "", ""), attribute(sink, "place"));
        assertEquals(List.of("The view", "", ""), attribute(sink, "captions"));
        assertEquals(
                List.of("https://example.org/a"), sink.items().get(1).texts().links());
        assertFalse(post.attributes().contains("192.0"));
    }

    @Test
    void editedPostsAndOlderShapesKeepTheirIdentity() {
        Set<String> posts = identities(read(FACEBOOK));

        assertEquals(3, posts.size());
        assertEquals(posts, identities(read("{'status_updates':" + FACEBOOK.replace("morning", "day") + "}")));
        assertEquals(List.of("Only"), bodies(read("{'timestamp':1680430000,'data':[{'post':'Only'}]}")));
    }

    @Test
    void anInstagramPostHasItsCaptionOnItselfOrOnItsPicture() {
        CollectingSink sink = read(INSTAGRAM);

        assertEquals(List.of("Crêpes with @ben.o.", "Two views"), bodies(sink));
        assertEquals(List.of("2023-04-02T10:23:20Z", "2023-04-01T09:23:20Z"), times(sink));
        assertEquals(List.of("@ben.o"), sink.items().getFirst().texts().people());
        assertEquals(
                Optional.of(Shape.point(2.3522, 48.8566)),
                sink.items().getFirst().shape());
    }

    @Test
    void anArchivedPostIsTheSamePostAndAStoryIsNot() {
        Set<String> posts = identities(read(INSTAGRAM));
        CollectingSink story = read("{'ig_stories':[{'uri':'media/stories/a.jpg','creation_timestamp':1680431000}]}");

        assertEquals(posts, identities(read("{'ig_archived_post_media':" + INSTAGRAM + "}")));
        assertEquals(List.of("true"), attribute(story, "story"));
        assertFalse(posts.containsAll(identities(story)));
    }

    @Test
    void aPostWithThousandsOfFieldsIsRead() {
        String fields =
                IntStream.range(0, 20_000).mapToObj(i -> ",{'k" + i + "':1}").collect(Collectors.joining());

        assertEquals(List.of("1"), attribute(read("[{'timestamp':1,'data':[{'post':'a'}" + fields + "]}]"), "k19999"));
    }

    @Test
    void aTruncatedFileKeepsItsCompletePosts() {
        CollectingSink sink = read(FACEBOOK.substring(0, FACEBOOK.indexOf("Good")));

        assertEquals(2, sink.items().size());
        assertEquals(1, sink.partial.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{'timestamp':1,'data':[{'reaction':{}}],'attachments':[{'data':[{'media':{}}]}]}]",
                "[{'timestamp':1,'media':[{'uri':'a.jpg','creation_timestamp':1}],'label_values':[]}]",
                "[{'timestamp':1,'data':{'post':'a'}}]"
            })
    void otherFilesAreNoPosts(String text) {
        assertEquals("", ChatFiles.format(text.replace('\'', '"')));
    }
}
