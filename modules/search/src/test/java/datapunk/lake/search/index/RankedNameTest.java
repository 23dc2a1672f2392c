package datapunk.lake.search.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RankedNameTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Dark: Season 1: Secrets | Dark
            Star Trek: Discovery: Staffel 2: Bruder (Folge 1) | Star Trek: Discovery
            Our Planet: Limited Series: One Planet | Our Planet
            Stranger Things: Stranger Things 4: Chapter One: The Hellfire Club | Stranger Things
            Beef: Figures of Light (Episode 10) | Beef
            The Twilight Saga: Breaking Dawn: Part 1 | The Twilight Saga: Breaking Dawn: Part 1
            """)
    void anEpisodeCountsForItsSeries(String title, String series) {
        assertEquals(series, RankedName.extractSeries(title));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://www.example.org/a@b", "http://ada:secret@example.org?q=/", "https://example.org#top"})
    void aSiteIsOnlyTheHost(String link) {
        assertEquals("example.org", RankedName.extractHost(link));
    }
}
