package datapunk.lake.formats.activity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ActivityReadersTest {
    private static final MyActivityHtmlReader HTML = new MyActivityHtmlReader();

    private static ItemRecord json(String fields) {
        CollectingSink sink =
                CollectingSink.of(new MyActivityJsonReader(), "[{'time':'2021-07-17T20:00:01.999Z'," + fields + "}]");
        assertEquals(List.of(), sink.rejects);
        return sink.items().getFirst();
    }

    private static String cell(String content, String caption) {
        return "<div class=\"outer-cell mdl-cell\"><div class=\"mdl-grid\"><div class=\"header-cell\">"
                + "<p class=\"mdl-typography--title\">YouTube<br></p></div>"
                + "<div class=\"content-cell mdl-typography--body-1\">" + content + "</div>"
                + "<div class=\"content-cell mdl-typography--body-1 mdl-typography--text-right\"></div>"
                + "<div class=\"content-cell mdl-typography--caption\">" + caption + "</div></div></div>";
    }

    private static CollectingSink html(String path, String... cells) {
        String page = "<html><body><div class=\"mdl-grid\">" + String.join("", cells) + "</div></body></html>";
        var sink = new CollectingSink();
        try {
            HTML.read(
                    new Content(new ByteArrayInputStream(page.getBytes(StandardCharsets.UTF_8)), path, name -> false),
                    sink);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return sink;
    }

    private static ItemRecord html(String content) {
        CollectingSink sink = html("", cell(content, "<b>Products:</b><br>&emsp;YouTube<br>"));
        assertEquals(List.of(), sink.rejects);
        return sink.items().getFirst();
    }

    private static void assertSame(ItemRecord a, ItemRecord b) {
        assertEquals(a.feed(), b.feed());
        assertEquals(a.kind(), b.kind());
        assertEquals(a.key(), b.key());
        assertEquals(a.span(), b.span());
        assertEquals(a.texts(), b.texts());
    }

    @Test
    void aFilmIsOneObservationInAllFormsAndLanguages() {
        ItemRecord film = json("'header':'YouTube','title':'Watched A knot','titleUrl':"
                + "'https://www.youtube.com/watch?v\\u003dAAAAAAAAAA1',"
                + "'subtitles':[{'name':'Knots','url':'https://www.youtube.com/channel/UC1'}]");
        assertEquals(ObservationKind.WATCH, film.kind());
        assertEquals("A knot", film.texts().title());
        assertEquals(List.of("Knots"), film.texts().people());
        assertEquals(
                List.of("https://www.youtube.com/watch?v=AAAAAAAAAA1"),
                film.texts().links());
        assertSame(
                film,
                json("'title':'A knot angesehen','titleUrl':'https://youtu.be/AAAAAAAAAA1?t=3',"
                        + "'subtitles':[{'name':'Knots','url':'https://www.youtube.com/@knots'}]"));
        String channel = "<br><a href=\"https://www.youtube.com/channel/UC1\">Knots</a><br>";
        assertSame(
                film,
                html("Watched\u00a0<a href=\"https://www.youtube.com/watch?v=AAAAAAAAAA1\">A knot</a>" + channel
                        + "Jul 17, 2021, 8:00:01\u202fPM UTC"));
        assertSame(
                film,
                html("Je hebt naar <a href=\"https://music.youtube.com/watch?v=AAAAAAAAAA1&amp;list=X\">A knot</a>"
                        + " gekeken" + channel + "17 jul 2021, 22:00:01 CEST"));
    }

    @Test
    void aSearchAndAVisitAreOneObservationInBothForms() {
        ItemRecord search = json(
                "'title':'Searched for \\\"a\\\" & b','titleUrl':'https://www.google.com/search?q\\u003d%22a%22+%26+b'");
        assertEquals(ObservationKind.SEARCH, search.kind());
        assertEquals("\"a\" & b", search.texts().title());
        assertSame(
                search,
                html(
                        "Searched for&nbsp;<a href=\"https://www.google.com/search?q=%22a%22+%26+b\">&quot;a&quot; &amp; b</a><br>"
                                + "Jul 17, 2021, 8:00:01 PM"));
        ItemRecord visit = json(
                "'title':'Visited B','titleUrl':'https://www.google.com/url?q\\u003dhttps://b.example/%3Fc%3D1\\u0026usg\\u003dX'");
        assertEquals(ObservationKind.WEB_VISIT, visit.kind());
        assertEquals(List.of("https://b.example/?c=1"), visit.texts().links());
        assertSame(
                visit,
                html("Visited <a href=\"https://www.google.com/url?q=https://b.example/%3Fc%3D1&amp;usg=Y\">B</a><br>"
                        + "17.07.2021, 22:00:01 MESZ"));
    }

    @Test
    void theTimeIsCutToTheSecondAndTheMillisecondsStay() {
        ItemRecord film = json("'title':'Watched a video that has been removed'");
        assertEquals(
                Instant.parse("2021-07-17T20:00:01Z").toEpochMilli(),
                film.span().start().getAsLong());
        assertEquals(
                "{\"time\":\"2021-07-17T20:00:01.999Z\",\"title\":\"Watched a video that has been removed\"}",
                film.attributes());
        assertSame(film, html("Watched a video that has been removed<br>Jul 17, 2021, 8:00:01 PM UTC"));
    }

    @Test
    void withoutAKnownSentenceTheAddressTellsWhatWasDone() {
        assertEquals(
                ObservationKind.APP_USE,
                json("'title':'Zorgled X','titleUrl':'https://x.example/'").kind());
        assertEquals(
                ObservationKind.APP_USE,
                json("'title':'Liked X','titleUrl':'https://youtu.be/AAAAAAAAAA1'")
                        .kind());
        assertEquals(
                ObservationKind.WATCH,
                json("'title':'Zorgled X','titleUrl':'https://youtu.be/AAAAAAAAAA1'")
                        .kind());
        ItemRecord search = json("'title':'Zorgled pie','titleUrl':'https://www.youtube.com/results?search_query=pie'");
        assertEquals(ObservationKind.SEARCH, search.kind());
        assertEquals("pie", search.texts().title());
        assertEquals(
                "pie",
                html("Zorgled <a href=\"https://x.example\">pie</a><br>Jul 17, 2021, 8:00:01 PM")
                        .texts()
                        .title());
    }

    @Test
    void deedsAreUnderstoodInManyLanguages() {
        for (String sentence : List.of(
                "Watched X",
                "X angesehen",
                "Vous avez regardé X",
                "Has visto X",
                "Hai guardato X",
                "Assistiu a X",
                "Je hebt naar X gekeken",
                "Obejrzano: X",
                "X adlı videoyu izlediniz",
                "Просмотрено видео X",
                "X を視聴しました",
                "观看了 X",
                "X 을(를) 시청했습니다.")) {
            assertEquals(
                    new Phrases.Deed(ObservationKind.WATCH, "X"),
                    Phrases.understand(sentence).orElseThrow(),
                    sentence);
        }
        for (String sentence : List.of(
                "Searched for X",
                "Nach „X“ gesucht",
                "Vous avez recherché X",
                "Has buscado X",
                "Hai cercato X",
                "Pesquisou X",
                "Je hebt gezocht naar X",
                "Wyszukano: X",
                "X için arama yaptınız",
                "Вы искали: X",
                "「X」を検索しました",
                "搜索了 X",
                "X 을(를) 검색했습니다.")) {
            assertEquals(
                    new Phrases.Deed(ObservationKind.SEARCH, "X"),
                    Phrases.understand(sentence).orElseThrow(),
                    sentence);
        }
    }

    @Test
    void advertsAreFlagged() {
        assertTrue(json("'title':'Watched X','details':[{'name':'From Google Ads'}]")
                .attributes()
                .contains("\"advert\":true"));
        CollectingSink page = html(
                "",
                cell(
                        "<a href=\"https://youtu.be/AAAAAAAAAA1\">X</a> angesehen<br>17.07.2021, 22:00:01 MESZ",
                        "<b>Produkte:</b><br>&emsp;YouTube<br><b>Details:</b><br>&emsp;Von Google Anzeigen<br>"));
        assertTrue(page.items().getFirst().attributes().contains("\"advert\":true"));
    }

    @Test
    void productsPlacesAndDetailsOfAPageHaveTheNamesThatTheyHaveInJson() {
        CollectingSink page = html(
                "",
                cell(
                        "Searched for <a href=\"https://www.google.com/search?q=x\">x</a><br>Jul 17, 2021, 8:00:01 PM",
                        "<b>Produits :</b><br>&emsp;Recherche<br><b>Lieux :</b><br>&emsp;De <a href=\"https://google.com/maps?q=1,2\">là</a><br>"
                                + "<b>Détails :</b><br>&emsp;Autre<br><b>Pourquoi ?</b><br>&emsp;Car <a href=\"https://myaccount.google.com/activitycontrols\">ici</a>."));
        assertEquals(
                "{\"utcAssumed\":true,\"header\":\"YouTube\",\"title\":\"Searched for x\",\"time\":\"Jul 17, 2021, 8:00:01 PM\","
                        + "\"products\":[\"Recherche\"],\"locationInfos\":[{\"name\":\"De là\",\"url\":\"https://google.com/maps?q=1,2\"}],"
                        + "\"details\":[{\"name\":\"Autre\"}]}",
                page.items().getFirst().attributes());
    }

    @Test
    void theNameOfTheArchiveTellsWhichTimeZoneIsMeant() {
        String entry = cell("Used X<br>Jan 5, 2021, 10:00:00 AM CST", "");
        assertEquals(
                Instant.parse("2021-01-05T16:00:00Z").toEpochMilli(),
                html("", entry).items().getFirst().span().start().getAsLong());
        assertEquals(
                Instant.parse("2021-01-05T02:00:00Z").toEpochMilli(),
                html("takeout-20210619T050700Z-3-001/Takeout/a.html", entry)
                        .items()
                        .getFirst()
                        .span()
                        .start()
                        .getAsLong());
    }

    @Test
    void aBadEntryIsRejectedAndTheOthersAreKept() {
        CollectingSink page =
                html("", cell("Used X<br>one day", ""), cell("", ""), cell("Used Y<br>Jan 5, 2021, 10:00:00 AM", ""));
        assertEquals(List.of("time-invalid ", "time-missing "), page.reasons());
        assertEquals(1, page.items().size());
        CollectingSink array = CollectingSink.of(
                new MyActivityJsonReader(),
                "[{'title':'a'},{'time':'x','title':'a'},{'time':'2021-07-17T20:00:01Z'},7]");
        assertEquals(
                List.of("time-missing time", "time-invalid time", "title-missing title", "time-missing time"),
                array.reasons());
    }

    @Test
    void aPageThatIsCutKeepsWhatCameBefore() {
        String whole = "<html>" + cell("Used X<br>Jan 5, 2021, 10:00:00 AM", "") + cell("Used Y<br>Jan 5, 2021", "");
        CollectingSink sink = CollectingSink.of(
                HTML, whole.substring(0, whole.indexOf("Used Y") + 12).getBytes(StandardCharsets.UTF_8));
        assertEquals(1, sink.items().size());
        assertTrue(sink.partial.getFirst().contains("records before the cut (1) were kept"));
    }

    @Test
    void entriesOfAnyLengthAreReadOneByOne() {
        String longOne = cell("Used " + "x".repeat(3_000_000) + "<br>Jan 5, 2021, 10:00:00 AM", "");
        String[] cells = new String[2000];
        Arrays.fill(cells, cell("Used Y<br>Jan 5, 2021, 10:00:00 AM", ""));
        cells[1000] = longOne;
        CollectingSink page = html("", cells);
        assertEquals(2000, page.counted("outer_cells"));
        assertEquals(1999, page.items().size());
    }

    @Test
    void theOldHistoryOfYoutubeIsAPlaylist() {
        CollectingSink old =
                CollectingSink.of(new YoutubeHistoryReader(), SampleFiles.all().get("google-youtube-history.old.json"));
        ItemRecord film = old.only(ObservationKind.WATCH);
        assertEquals("A storm", film.texts().title());
        assertEquals(
                json("'title':'Watched','titleUrl':'https://youtu.be/AAAAAAAAAA3'")
                        .key(),
                film.key());
    }

    @Test
    void theHistoryOfYoutubeHasNothingElse() {
        assertEquals(0, certainty(new YoutubeHistoryReader(), "[{'header':'Search','title':'','time':''}]"));
        assertEquals(90, certainty(new MyActivityJsonReader(), "[{'header':'Search','title':'','time':''}]"));
        assertEquals(90, certainty(new YoutubeHistoryReader(), "[{'header':'YouTube','title':'','time':''}]"));
        assertEquals(0, certainty(new YoutubeHistoryReader(), "[{'snippet':{'playlistId':'LL1'}}]"));
        assertEquals(0, certainty(new MyActivityJsonReader(), "[{'title':'','time':'','venue':''}]"));
        assertEquals(0, certainty(HTML, "<html><body><a>x</a>"));
        assertEquals(50, certainty(HTML, "<html><style>.mdl-cell {}" + " ".repeat(70_000)), "the styles fill the head");
    }

    private static int certainty(FormatReader reader, String text) {
        return reader.certainty(new ContentHead(Arrays.copyOf(
                text.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                Math.min(text.length(), ContentHead.LENGTH))));
    }
}
