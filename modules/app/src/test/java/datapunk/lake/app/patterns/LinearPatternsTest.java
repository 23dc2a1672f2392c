package datapunk.lake.app.patterns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No regular expression that can see the text of a file, an email or another server takes more than linear time. */
class LinearPatternsTest {
    private static final String IMPORTING = "formats ingest model";

    /** The other modules see only settings, arguments and the output of the lake's own servers. */
    private static final String ALL = IMPORTING
            + " bus cache connections edge geo immich mail mcp media mqtt objects pg pubsub search store timeline web";

    /** These read the user's own question, whose length is limited, and lists that are in the jar. */
    private static final Pattern EXEMPT =
            Pattern.compile("datapunk\\.lake\\.search\\.(question|syntax|text\\.PhraseLists).*");

    @Test
    void aShortSearchFindsNoSlowTextForAnImport() throws Exception {
        assertEquals(List.of(), findSlowPatterns(IMPORTING, 1));
    }

    @Test
    @Tag("slow")
    void aLongSearchFindsNoneAnywhere() throws Exception {
        assertEquals(List.of(), findSlowPatterns(ALL, 60));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\s+/[/*].*", "\\s*,\\s*", "(?m)^\\s*+a=", "^(a+)+\\1b", "\\bword", "^(?:a|bc)*$"})
    void theSearchFindsKnownKinds(String regex) {
        assertTrue(new SlowTextSearch(Pattern.compile(regex), true).find(10).isPresent());
    }

    private static List<String> findSlowPatterns(String modules, int walks) throws Exception {
        List<UsedPatterns.Use> uses = UsedPatterns.list(
                Stream.of(modules.split(" "))
                        .map(module -> Path.of("..", module, "target", "classes"))
                        .toList(),
                EXEMPT.asMatchPredicate().negate());
        assertTrue(uses.size() > 300, () -> uses.size() + " patterns");
        return uses.stream()
                .flatMap(use -> new SlowTextSearch(use.pattern(), use.isSearched())
                        .find(walks).map(text -> use + " on " + text).stream())
                .toList();
    }
}
