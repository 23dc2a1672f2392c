package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest.Filters;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Filters by place, time, kind and person. */
class FiltersIT extends QueryTestCase {
    private static final String PHOTO = """
            {"title": "%1$d.jpg", "description": "%2$s", "people": [{"name": "Mum"}], "imageViews": "0",
             "creationTime": {"timestamp": "150000%1$d000"}, "photoTakenTime": {"timestamp": "150000%1$d000"},
             "url": "https://photos.google.com/photo/%1$d"}
            """;
    private static final String LABELLED = """
            From a@example.org Mon Jan  1 00:00:00 2018
            From: Wim <wim@example.org>
            Date: 1 May 2020 12:00:00 +0000
            Subject: Your order
            X-Gmail-Labels: Inbox,"Bills, paid",Category Updates

            Thank you.

            From a@example.org Mon Jan  1 00:00:00 2018
            From: Wim <wim@example.org>
            Date: 2 May 2020 12:00:00 +0000
            Subject: Invoice
            X-Gmail-Labels: Inbox
            Content-Type: multipart/mixed; boundary=b

            --b

            For your order.
            --b
            Content-Disposition: attachment; filename=invoice.pdf

            Seven
            --b--
            """;

    @Test
    void aPlaceMeansWhereTheUserWasAtTheTime() {
        SearchResults searches = lake.search(automatic("searches in Japan"));
        assertEquals(List.of("train timetable", "best ramen shinjuku"), SearchLake.titles(searches));
        assertEquals(
                List.of("kind=search", "place=Japan"),
                searches.filters().stream()
                        .map(one -> one.type() + "=" + one.value())
                        .toList());
        assertEquals(List.of("jet lag", "ramen in japan"), lake.titles(automatic("searches in Denmark")));
        assertEquals(List.of("jet lag", "ramen in japan"), lake.titles(automatic("kind:search in:dk")));
        assertEquals(
                Set.of("best ramen shinjuku", DINNER), Set.copyOf(lake.titles(automatic("\"ramen\" in Tokyo 2019"))));
        assertEquals(List.of("Great Buddha"), lake.titles(automatic("at Great Buddha")));
        assertEquals(
                "place",
                lake.search(automatic("great buddha photos"))
                        .filters()
                        .getLast()
                        .type());
        assertEquals(List.of(), lake.search(automatic("ramen in Peru")).filters());
        assertEquals(List.of(), lake.search(words("searches in Japan")).filters());
        assertEquals(
                List.of(),
                lake.search(automatic("ramen in Japan").allowed(KindGroup.WEB)).filters());
        assertEquals("search-invalid", refusal(automatic("ramen in:Japan").allowed(KindGroup.WEB)));
    }

    @Test
    void aQuestionAboutATownFindsItsPlacesAndTripsWithTheLastVisitFirst() {
        List<SearchHit> hits =
                lake.search(automatic("when was I last in Tokyo")).hits();
        assertEquals(
                List.of("place", "trip"), hits.stream().map(SearchHit::kind).toList());
        assertEquals(Optional.of(LocalDate.of(2019, 4, 7)), hits.getFirst().date());
    }

    @Test
    void aPeriodFindsThePlacesAndTripsWhereTheUserWasThen() {
        SearchResults march = lake.search(automatic("kind:place March 2019"));
        SearchHit home = march.hits().getFirst();
        assertEquals("DK", home.where().country());
        assertEquals(Optional.of(LocalDate.of(2019, 3, 31)), home.date());
        assertEquals(List.of(LocalDate.of(2019, 3, 31)), march.counts().days());
        assertEquals(List.of(), lake.titles(automatic("kind:place in:dk 5 April 2019")));
        assertEquals(
                Optional.of(LocalDate.of(2019, 4, 5)),
                first(automatic("kind:place in:jp 5 April 2019")).date());
        assertEquals("trip", first(automatic("kind:trip 7 April 2019")).kind());
        assertEquals(List.of(), lake.titles(automatic("kind:trip 8 April 2019").zone("Europe/Copenhagen")));
    }

    @Test
    void largeTownsHaveTheirGermanNames() {
        assertEquals(List.of("jet lag", "ramen in japan"), lake.titles(automatic("Suchen in Kopenhagen")));
        assertEquals(
                "trip",
                first(words("Tokio").filters(new Filters(Period.ALWAYS, List.of("trip"), "", "")))
                        .kind());
    }

    @Test
    void aNameIsAFilterOnlyIfTheChosenKindHasIt() throws Exception {
        Owner other = lake.newAccount();
        var exports = new Exports(folder);
        lake.load(
                other,
                exports.mbox(
                        new Exports.Mail("2019-12-01T10:00", "Christmas", "Love, Mum"),
                        new Exports.Mail("2019-12-02T10:00", "Rent", "A word about money from us")),
                exports.write("Photos from 2017/1.jpg.json", PHOTO.formatted(1, "At the beach"))
                        .getParent()
                        .getParent(),
                exports.write("Photos from 2017/2.jpg.json", PHOTO.formatted(2, "On a hill"))
                        .getParent()
                        .getParent());
        lake.settle(other);
        assertEquals(List.of("Christmas"), lake.titles(parsed(other, "emails from Mum about Christmas")));
        assertEquals(
                "person",
                lake.search(parsed(other, "photos with Mum"))
                        .filters()
                        .getLast()
                        .type());
        assertEquals(List.of("1.jpg"), lake.titles(parsed(other, "beach photos")));
        assertEquals(List.of(), lake.titles(Request.words(other, "2017")));
    }

    @Test
    void emailsAreFoundBySubjectLabelAndAttachment() throws Exception {
        Owner other = lake.newAccount();
        lake.load(other, new Exports(folder).write("mail.mbox", LABELLED));
        lake.settle(other);
        assertEquals(List.of("Your order"), lake.titles(parsed(other, "subject:ORDER")));
        assertEquals(List.of(), lake.titles(parsed(other, "subject:\"order your\"")));
        assertEquals(List.of("Your order"), lake.titles(parsed(other, "label:\"bills, paid\"")));
        assertEquals(List.of(), lake.titles(parsed(other, "label:bills")));
        assertEquals(List.of("Invoice"), lake.titles(parsed(other, "label:inbox -label:category-updates")));
        assertEquals(List.of("Invoice"), lake.titles(parsed(other, "from:wim has:attachment")));
        assertEquals(List.of("Your order"), lake.titles(parsed(other, "order -has:attachment")));
        assertEquals(
                List.of("is:unread"),
                lake.search(parsed(other, "order is:unread")).unknownOperators());
    }

    private static Request parsed(Owner account, String text) {
        return Request.words(account, text).parse();
    }

    @Test
    void timeKindAndPersonFilter() {
        assertEquals(List.of(DINNER), lake.titles(automatic("emails from maren")));
        assertEquals(
                List.of(DINNER),
                lake.titles(words("").filters(new Filters(Period.ALWAYS, List.of("mail"), "Holt", ""))));
        assertEquals(List.of(TOWER, CAFE), lake.titles(automatic("emails since 2021")));
        assertEquals(List.of(TOWER), lake.titles(automatic("emails 2021").zone("America/New_York")));
        assertEquals(List.of("Dentist"), lake.titles(automatic("2022").zone("America/New_York")));
        assertEquals(
                Optional.of(LocalDate.of(2022, 1, 1)),
                first(words("dentist").zone("America/New_York")).date());
        assertEquals(
                Map.of(2019, 2L, 2020, 1L, 2021, 2L),
                lake.search(automatic("emails")).counts().years());
        assertEquals("search-invalid", refusal(automatic("kind:soup")));
    }
}
