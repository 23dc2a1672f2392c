package datapunk.lake.mqtt.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicFilterTest {
    @ParameterizedTest
    @CsvSource({
        "a/#,a,true",
        "a/#,a/b/c,true",
        "a/+,a,false",
        "a/+,a/,true",
        "a/+,a/b/c,false",
        "+/+,/a,true",
        "a/b,a/B,false",
        "'#',$SYS/a,false",
        "$SYS/#,$SYS/a,true"
    })
    void wildcardsStandForOneLevelOrAllThatFollow(String filter, String topic, boolean matches) {
        assertEquals(matches, TopicFilter.parse(filter).orElseThrow().matches(topic));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a#", "a/#/b", "a+/b", "$share/group/a"})
    void malformedAndSharedFiltersAreRefused(String filter) {
        assertEquals(Optional.empty(), TopicFilter.parse(filter));
    }
}
