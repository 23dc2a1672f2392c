package datapunk.lake.search.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilterParserTest {
    private static final FilterParser.Names NAMES = new FilterParser.Names() {
        @Override
        public boolean isArea(String name) {
            return has(name, "tokyo", "japan", "new york", "netherlands", "the hague");
        }

        @Override
        public boolean isPlace(String name) {
            return has(name, "office", "zoo", "beach");
        }

        @Override
        public boolean isTripTitle(String name) {
            return has(name, "japan with maren", "tokyo", "summer 2019");
        }

        @Override
        public List<Dates.Days> findTrips(String name) {
            var first = new Dates.Days(LocalDate.of(2018, 12, 30), LocalDate.of(2019, 1, 2));
            var second = new Dates.Days(LocalDate.of(2023, 5, 1), LocalDate.of(2023, 5, 9));
            return has(name, "japan")
                    ? List.of(first, second)
                    : isArea(name) || isTripTitle(name) ? List.of(second) : List.of();
        }

        @Override
        public boolean isPerson(String name) {
            return has(name, "maren", "maren holt", "the", "sleep", "pork", "tokyo", "ann@example.org");
        }

        @Override
        public boolean isInPhotos(String phrase) {
            return has(phrase, "beach");
        }

        @Override
        public boolean hasKind(String code) {
            return true;
        }

        private static boolean has(String name, String... known) {
            return Set.of(known).contains(name.toLowerCase(Locale.ROOT));
        }
    };

    private static ParsedQuery parse(String query) {
        return FilterParser.parse(query, NAMES, LocalDate.of(2024, 3, 13).atStartOfDay(ZoneOffset.UTC));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ramen in Tokyo 2019            | ramen   | place=Tokyo time=2019-01-01/2019-12-31
            searches in Japan              | ''      | kind=search place=Japan
            my photos from new york        | ''      | kind=media place=new york
            bike in the Netherlands        | bike    | place=Netherlands
            court in The Hague?            | court   | place=The Hague
            notes at the office            | ''      | kind=note place=office
            email from maren holt about x  | x       | kind=message person=maren holt
            emails about rent              | rent    | kind=message
            dinner with Maren              | dinner  | person=Maren
            from ann@example.org           | ''      | person=ann@example.org
            Termine im März 2020           | ''      | kind=event time=2020-03-01/2020-03-31
            emails on 12 October 2019      | ''      | kind=message time=2019-10-12/2019-10-12
            Oct 12th, 2019 x               | x       | time=2019-10-12/2019-10-12
            am 1.2.2019                    | ''      | time=2019-02-01/2019-02-01
            rent from 2018 to May 2020     | rent    | time=2018-01-01/2020-05-31
            rent 2018-2019                 | rent    | time=2018-01-01/2019-12-31
            since 2019 before 2021-02      | ''      | time=2019-01-01/.. time=../2021-01-31
            2018 2019                      | 2019    | time=2018-01-01/2018-12-31
            born in 1952                   | born    | time=1952-01-01/1952-12-31
            tea yesterday                  | tea     | time=2024-03-12/2024-03-12
            tea last week                  | tea     | time=2024-03-04/2024-03-10
            Tee letzten Monat              | Tee     | time=2024-02-01/2024-02-29
            x KIND:emails in:"New York"    | x       | kind=message place=New York
            emails from Mum about tea      | Mum tea | kind=message
            beach photos                   | beach   | kind=media
            beach photos of Ann 2019       | beach Ann | kind=media time=2019-01-01/2019-12-31
            how many photos show dogs      | how many show dogs | kind=media
            what photos do I need for a visa | what photos do I need for a visa | ''
            zoo photos                     | ''      | kind=media place=zoo
            messages about rent            | rent    | kind=message,chat
            x kind:messages                | x       | kind=message,chat
            x kind:chats                   | x       | kind=chats
            payments in 2023               | ''      | kind=payment time=2023-01-01/2023-12-31
            payments overdue               | payments overdue | ''
            x kind:Umsätze                 | x       | kind=payment
            x kind:Geld                    | x       | kind=money
            calls about rent               | rent    | kind=call
            call for tea kind:note         | call for tea | kind=note
            zoo emails                     | zoo     | kind=message
            Strand Fotos aus Japan         | Strand  | kind=media place=Japan
            last summer                    | ''      | time=2023-06-01/2023-08-31
            ski im letzten Winter          | ski     | time=2023-12-01/2024-02-29
            this spring                    | ''      | time=2024-03-01/2024-05-31
            tea in fall of 2019            | tea     | time=2019-09-01/2019-11-30
            seit Frühjahr 2020             | ''      | time=2020-03-01/..
            Winter 2019/20                 | ''      | time=2019-12-01/2020-02-29
            when was I last in Tokyo?      | ''      | place=Tokyo kind=place,trip
            when did we visit Japan        | ''      | place=Japan kind=place,trip
            wann war ich zuletzt in Japan  | ''      | place=Japan kind=place,trip
            photos when I was in Tokyo     | ''      | kind=media place=Tokyo
            What did I listen to in Japan? | ''      | kind=listening place=Japan
            what was I listening to when I was in Japan | '' | kind=listening place=Japan
            what did I listen to on my trip to Japan | '' | kind=listening place=Japan
            who did I listen to most in 2019 | ''    | kind=listening time=2019-01-01/2019-12-31
            when did I last listen to The Who | The Who | kind=listening
            Was habe ich in Japan gehört?  | ''      | kind=listening place=Japan
            was habe ich in Japan gemacht  | was habe ich gemacht | place=Japan
            where was I on 3 May 2019      | ''      | time=2019-05-03/2019-05-03
            where is the hotel in:Tokyo    | where is the hotel | place=Tokyo
            how to cook ramen in 2019      | how to cook ramen | time=2019-01-01/2019-12-31
            my top artists 2019            | ''      | kind=listening time=2019-01-01/2019-12-31
            songs in Tokyo                 | ''      | kind=listening place=Tokyo
            songs of experience in Tokyo   | songs of experience | place=Tokyo
            posts about rent               | rent    | kind=posts
            The Who in Tokyo               | The Who | place=Tokyo
            x service:X -service:Netflix   | x       | service=X not-service=Netflix
            films on Netflix               | Netflix | kind=films
            tweets about bees              | bees    | service=X kind=post
            music school kind:note         | music school | kind=note
            x has:attachment -label:Spam   | x       | has=attachment not-label=Spam
            Subject:"my order" label:work  | ''      | subject=my order label=work
            hotel from the Japan trip      | hotel   | trip=2018-12-30/2019-01-02,2023-05-01/2023-05-09
            tea on my 2019 Japan trip      | tea     | trip=2018-12-30/2019-01-02
            photos of my trip to Japan in 2023 | ''  | kind=media trip=2023-05-01/2023-05-09
            photos from our trip to the Netherlands with Maren | '' | kind=media trip=2023-05-01/2023-05-09 person=Maren
            New York trip photos           | ''      | trip=2023-05-01/2023-05-09 kind=media
            Rechnung von der Japan-Reise 2018 | Rechnung | trip=2018-12-30/2019-01-02
            Fotos meiner Japanreise 2020   | ''      | kind=media trip=
            Tee auf der Reise nach New York | Tee    | trip=2023-05-01/2023-05-09
            invoice from Japan with Maren  | invoice | trip=2023-05-01/2023-05-09
            photos from summer 2019        | ''      | kind=media time=2019-06-01/2019-08-31
            emails about the Japan trip    | the Japan trip | kind=message
            x trip:Japan 2023              | x       | trip=2023-05-01/2023-05-09
            x trip:"Japan 2019"            | x       | trip=2018-12-30/2019-01-02
            emails from the Peru trip      | the Peru trip | kind=message
            x trip:Peru                    | x       | trip=
            x from:bob after:2019          | x       | person=bob time=2020-01-01/..
            """)
    void filtersAreTakenOutOfTheText(String query, String text, String filters) {
        ParsedQuery parsed = parse(query);
        assertEquals(text, parsed.text());
        assertEquals(
                filters,
                parsed.filters().stream()
                        .map(one -> one.type() + "=" + one.value())
                        .collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "place to sleep",
                "ramen with pork",
                "flight from Tokyo",
                "made in Peru",
                "Japan trip",
                "tickets for the Japan trip",
                "hotel from the Peru trip",
                "from my trip to",
                "release notes",
                "email address",
                "old photos restored",
                "summer tyres",
                "when was I last",
                "flight to Tokyo",
                "has:attachmentless",
                "blade runner 2049",
                "\"ramen in Tokyo 2019\"",
                "-2019",
                "31.2.2019",
                "3/4/2019",
                "From: Maren",
                "https://a.example/in:x",
                "one two three four five six seven eight nine ten eleven twelve in Tokyo"
            })
    void ordinaryTextHasNoFilter(String query) {
        assertEquals(List.of(), parse(query).filters());
        assertEquals(query, parse(query).text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Australia/Sydney | last summer | 2022-12-01/2023-02-28
            Australia/Sydney | this summer | 2023-12-01/2024-02-29
            Australia/Sydney | winter 2020 | 2020-06-01/2020-08-31
            Europe/Berlin    | last winter | 2022-12-01/2023-02-28
            """)
    void seasonsFollowTheHemisphereAndMaySpanNewYear(String zone, String query, String days) {
        ParsedQuery parsed =
                FilterParser.parse(query, NAMES, LocalDate.of(2024, 1, 15).atStartOfDay(ZoneId.of(zone)));
        assertEquals(List.of(days), parsed.values(ParsedQuery.TIME));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What did the hotel in Tokyo cost?    | Tokyo
            was habe ich in Japan gekauft        | Japan
            my booking number in 2019            | 2019-01-01/2019-12-31
            when is the dinner with Maren        | ''
            Did I pay the rent for the flat in Tokyo that we had last summer | 2023-06-01/2023-08-31 Tokyo
            """)
    void thePlaceAndDateOfAQuestionAreOnlyPreferred(String query, String preferences) {
        ParsedQuery parsed = parse(query);
        assertEquals(query, parsed.text());
        assertEquals(List.of(), parsed.filters());
        assertEquals(
                preferences,
                parsed.preferences().stream().map(one -> one.value()).collect(Collectors.joining(" ")));
    }

    @Test
    void unknownOperatorsAreReported() {
        assertEquals(
                List.of("is:unread", "has:drive", "-in:x"),
                parse("is:unread has:drive -in:x Re: 12:30 https://a.example \"a:b\" from:ann")
                        .unknownOperators());
    }

    @Test
    void aFilterKnowsItsWords() {
        String query = "😀  ramen in   New York  today";
        assertEquals(
                List.of("in   New York", "today"),
                parse(query).filters().stream()
                        .map(one ->
                                query.substring(one.span().start(), one.span().end()))
                        .toList());
    }

    @Test
    void anOperatorWithAnInvalidDateIsRefused() {
        assertEquals(
                "Invalid date \"soon\" after before:. Use YYYY, YYYY-MM or YYYY-MM-DD.",
                assertThrows(FaultException.class, () -> parse("before:soon"))
                        .fault()
                        .detail());
    }
}
