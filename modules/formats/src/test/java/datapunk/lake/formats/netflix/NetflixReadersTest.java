package datapunk.lake.formats.netflix;

import static datapunk.lake.formats.chat.ChatFiles.attribute;
import static datapunk.lake.formats.chat.ChatFiles.identities;
import static datapunk.lake.formats.chat.ChatFiles.times;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.chat.ChatFiles;
import datapunk.lake.formats.time.DateOrderGuess;
import datapunk.lake.model.Span;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetflixReadersTest {
    private static final String ACTIVITY = ChatFiles.sample("netflix-activity.csv");

    private static CollectingSink activity(String text) {
        return CollectingSink.of(new NetflixActivityReader(), text);
    }

    private static CollectingSink history(String dates, ReadOptions options) {
        String text = "Title,Date\nA," + dates.replace(";", "\nA,");
        assertEquals("netflix-history", ChatFiles.format(text));
        return ChatFiles.read(new NetflixHistoryReader(), "", text, options);
    }

    @Test
    void eachPlayHasItsProfileAndPreviewsAreMarked() {
        CollectingSink sink = activity(ACTIVITY);

        assertEquals(
                Span.between(1680462000000L, 1680464910000L),
                sink.items().getFirst().span());
        assertEquals(List.of("Ada", "Ada", "Kids"), attribute(sink, "profile"));
        assertEquals(List.of("", "TRAILER", ""), attribute(sink, "supplemental"));
        assertEquals(3, identities(sink).size());
        assertEquals(identities(sink), identities(activity(ACTIVITY.replace("Season", "Staffel"))));
    }

    @Test
    void datesThatASpreadsheetRewroteGiveTheSamePlays() {
        CollectingSink sink = activity(ACTIVITY.replace("2023-04-02 19:00:00", "4/2/2023 7:00 PM")
                .replace("2023-04-01 08:15:00", "4/1/2023 8:15"));

        assertEquals(identities(activity(ACTIVITY)), identities(sink));
        assertEquals(List.of(DateOrderGuess.sentence(ReadOptions.DateOrder.MDY)), sink.assumptions);
    }

    @Test
    void repeatedColumnsAndSurplusCellsAreKept() {
        CollectingSink sink = activity("""
                Profile Name,Start Time,Duration,Title,Note,Note
                Ada,2023-04-02 19:00:00,00:10:00,Roma,one,two,three
                """);

        assertEquals(List.of("one"), attribute(sink, "Note"));
        assertEquals(List.of("two"), attribute(sink, "Note.2"));
        assertEquals(List.of("three"), attribute(sink, "column7"));
    }

    @Test
    void aTruncatedRowIsReported() {
        CollectingSink sink = activity(ACTIVITY.substring(0, ACTIVITY.indexOf("Tales")));

        assertEquals(2, sink.items().size());
        assertEquals(List.of("cut-off "), sink.reasons());
        assertEquals(1, sink.partial.size());
    }

    @ParameterizedTest
    @CsvSource({
        "6/19/25;6/1/25, 2025-06-19, false",
        "24.01.2023, 2023-01-24, false",
        "2023/01/02, 2023-01-02, false",
        "2023. 01. 24., 2023-01-24, false",
        "٢٤\u200f/١\u200f/٢٠٢٣, 2023-01-24, false",
        "24.01.23, 2023-01-24, true",
        "23. 2. 12.;23. 1. 28.;23. 1. 15.;22. 12. 30., 2023-02-12, true",
        "3/4/24, 2024-03-04, true",
        "03/04/24, 2024-04-03, true",
        "1/3/24;9/2/24;2/2/24;5/1/24, 2024-03-01, true"
    })
    void allDatesDecideTheOrderAndAGuessIsReported(String dates, String first, boolean isGuess) {
        CollectingSink sink = history(dates, ReadOptions.NONE);

        assertEquals(first + "T00:00:00Z", times(sink).getFirst());
        assertEquals(isGuess, !sink.assumptions.isEmpty());
    }

    @Test
    void theOptionReplacesOnlyAGuess() {
        ReadOptions dayFirst = ReadOptions.NONE.withDateOrder(ReadOptions.DateOrder.DMY);

        assertEquals(List.of("2024-04-03T00:00:00Z"), times(history("3/4/24", dayFirst)));
        assertEquals(List.of(), history("3/4/24", dayFirst).assumptions);
        assertEquals(List.of(DateOrderGuess.IMPOSSIBLE), history("3/14/24", dayFirst).assumptions);
    }

    @Test
    void aTitleWatchedTwiceOnADayIsTwoPlays() {
        CollectingSink sink = history("3/14/24;3/14/24;soon", ReadOptions.NONE);

        assertEquals(2, identities(sink).size());
        assertEquals(List.of("true", "true"), attribute(sink, "allDay"));
        assertEquals(List.of("time-invalid Date"), sink.reasons());
    }

    @Test
    void aTableWithMoreColumnsIsNoHistory() {
        assertEquals("", ChatFiles.format("Title,Date,Author\nA,3/14/24,B\n"));
    }
}
