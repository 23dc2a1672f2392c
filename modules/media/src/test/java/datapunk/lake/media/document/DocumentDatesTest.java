package datapunk.lake.media.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DocumentDatesTest {
    private static String format(Optional<LocalDate> date) {
        return date.map(LocalDate::toString).orElse("none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            2021-01-23_Health_Insurance.pdf    | 2021-01-23
            Scan_20210123_104552.pdf           | 2021-01-23
            Piano 2021.01.23.docx              | 2021-01-23
            1965-07-14 deed.pdf                | 1965-07-14
            Invoice No 20190417 2019-05-02.pdf | 2019-05-02
            2025-09-01 ticket.pdf              | 2025-09-01
            Rechnungsnr. 20190417.pdf          | none
            Order #20190417.pdf                | none
            Contract 20391112.pdf              | none
            RE-2023-0417.pdf                   | none
            Policy 4420190417.pdf              | none
            03-04-2021.pdf                     | none
            Taxes 2021.pdf                     | none
            """)
    void aNameGivesADateButNoNumberDoes(String name, String expected) {
        assertEquals(expected, format(NameDates.find(name, LocalDate.of(2025, 1, 1))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            23 January 2021                                      | 2021-01-23
            Saturday, the 23rd of January, 2021                  | 2021-01-23
            JANUARY 23, 2021                                     | 2021-01-23
            Sept. 3rd 2021                                       | 2021-09-03
            23-Jan-2021                                          | 2021-01-23
            2021-01-23T10:00                                     | 2021-01-23
            01/23/2021                                           | 2021-01-23
            23/01/2021                                           | 2021-01-23
            04/04/2021                                           | 2021-04-04
            Köln, 3.\u00a0März 2021                              | 2021-03-03
            Wien, 3. Jänner 2021                                 | 2021-01-03
            Ihr Schreiben vom 3.4.2021.                          | 2021-04-03
            Rechnungsdatum: 03.04.21                             | 2021-04-03
            Your letter of 2 May 2020    Date: 9 May 2020        | 2020-05-09
            Born 2 May 1980, due 02/28/2021, Köln, den 23.1.2021 | 2021-01-23
            Date of birth: 02.05.1980    3 June 2020             | 2020-06-03
            Geburtsdatum: 02.05.1980                             | none
            Due date: 2021-02-28                                 | none
            03/04/2021                                           | none
            30 February 2021                                     | none
            January 2021                                         | none
            Server 10.11.12.13, version 10.11.12                 | none
            Invoice RE-2023-0417 for 1.200.2021 units            | none
            """)
    void theFirstLinesSuggestOnlyWhatTheyClearlySay(String text, String expected) {
        assertEquals(expected, format(DateSuggestion.find(text, "letter.pdf")));
    }

    @Test
    void laterLinesAreIgnoredAndTheNameIsTheLastResort() {
        String text = "Terms\n\n".repeat(30) + "23 January 2021";
        assertEquals("none", format(DateSuggestion.find(text, "terms.pdf")));
        assertEquals("2020-05-02", format(DateSuggestion.find(text, "terms_02.05.2020.pdf")));
        assertEquals("2021-01-23", format(DateSuggestion.find(text.substring(7), "terms_02.05.2020.pdf")));
    }
}
