package datapunk.lake.acceptance.isolation;

import datapunk.lake.acceptance.isolation.Case.Impersonal;
import datapunk.lake.acceptance.isolation.Case.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The cases of operations that only read. {@link Household} and {@link Belongings} name the placeholders. */
final class ReadCases {
    /** A request and its marker on each line. A count is exact, so it is also wrong if it includes another account. */
    private static final String READS = """
            GET /api/session | 'id':{number},
            GET /api/second-factor | 'name':'Member {number}'
            GET /api/password | 'name':'Member {number}'
            GET /api/oidc/identities | {word}
            GET /api/sessions | {sessionId}
            GET /api/keys | {word}
            GET /api/privacy-zones | {word}
            GET /api/shares | {share}
            GET /api/shares/{share}/preview | {awayTown}
            GET /api/audit?category=access | {word}
            GET /api/summary | 'fixes':{points},
            GET /api/tiles/{z=0}/{x=0}/{y=0}.mvt | points={points};
            GET /api/tiles/{z=0}/{x=0}/{y=0}.mvt?from=2015-01-02T00:00:00Z&to=2021-01-02T00:00:00Z | points={points};
            GET /api/ways/{z=9}/{tileX}/{tileY}.mvt | mapbox-vector-tile
            GET /api/points | {lat}
            GET /api/points?bbox=-20,30,30,65&from=2019-04-09T00:00:00Z | {awayLat}
            GET /api/days | {town}
            GET /api/days?bbox=-20,30,30,65 | {year}-05-05
            GET /api/days/{day=2019-04-02} | {lat}
            GET /api/nearest?lon=10&lat=50&limit=1000 | {lat}
            GET /api/shapes | {word}
            GET /api/entries?from=2019-04-01T00:00:00Z&to=2019-04-05T00:00:00Z | {word}
            GET /api/entries/{mail} | {word}
            GET /api/viewing-profiles | {word}
            GET /api/entry-days | {year}-05-05
            GET /api/listening | {word}
            GET /api/topics | '{lastTopic}']
            GET /api/topics/{topic=music} | {word}
            GET /api/topics/{topic=music}/records | {word}
            GET /api/listening?place={town} | {word}
            GET /api/payments | Bakery of {word}
            GET /api/payments?q=bakery&currency=EUR | 'moneyOut':'-{steps}.50'
            GET /api/payments/{payment}/links | 'amount':'{steps}.50'
            GET /api/bookings | Concert of {word}
            GET /api/spending | Bakery of {word}
            GET /api/search?q=ramen | {word}
            GET /api/search?person=holm | {word}
            GET /api/search/quotes?q=whose+soup+is+ready | {word}
            GET /api/search/record?id={result} | {word}
            GET /api/search?q=which+countries+have+I+visited | {awayCountry}
            GET /api/answers?operation=rank&subject=visits&by=place | {word}
            GET /api/answers?operation=rank&subject=plays&by=track&format=csv | {word}
            GET /api/answers/suggestions | on average in {year}
            GET /api/mail/threads | {word}
            GET /api/mail/threads?label=Inbox | {word}
            GET /api/mail/threads?person={person} | {word}
            GET /api/mail/threads/{mail} | A table for {word}
            GET /api/mail/labels | {word}
            GET /api/mail/messages/{mail} | The soup of {word}
            GET /api/mail/messages/{mail}/original | The soup of {word}
            GET /api/mail/messages/{mail}/parts/{part=1} | The recipe of {word}
            GET /api/chats | A walk with {word}
            GET /api/chats/{conversation} | A walk with {word}
            GET /api/chats/{conversation}/messages | A walk with {word}
            GET /api/chats/{conversation}/messages?around={chatMessage} | A walk with {word}
            GET /api/chats/messages/{chatMessage} | {conversation}
            GET /api/people | {word}
            GET /api/people/{person}/aliases | {word}
            GET /api/people/{person}/history | {word}
            GET /api/people/{person}/portrait | image/jpeg
            GET /api/search?person={person} | {word}
            GET /api/people/{person} | Dinner with {word}
            GET /api/export?kind=points | {lat}
            GET /api/export?kind=items&format=csv | The soup of {word}
            GET /api/export?kind=steps | 'value':{steps}.0,
            GET /api/export?kind=stays | {word}
            GET /api/stays | {word}
            GET /api/stays?format=csv | {word}
            GET /api/stays?format=geojson | {word}
            GET /api/moves | {word}
            GET /api/moves/similar?from=2019-04-04T07:00:00Z&to=2019-04-04T09:00:00Z | {town}
            GET /api/moves?format=gpx | {lon}
            GET /api/diary | {word}
            GET /api/unassigned | {year}-05-05
            GET /api/nights | {awayTown}
            GET /api/trips | {awayTown}
            GET /api/life | {awayTown}
            GET /api/years | {awayCountry}
            GET /api/places | {word}
            GET /api/places?format=kml | {word}
            GET /api/places/{place} | {word}
            GET /api/places/{place}/suggestions | Kitchen of {word}
            GET /api/unnamed | {awayTown}
            GET /api/statements | {word}
            GET /api/carried | {year}-05-05
            GET /api/notes | {word}
            GET /api/outliers | 'lon':{lon}
            GET /api/corrections | {word}
            GET /api/deletions/preview?start=2019-04-01T00:00:00Z&end=2019-05-01T00:00:00Z | {word}
            GET /api/deletions/zone?time=2019-04-09T12:00 | {zone}
            GET /api/photos | {word}
            GET /api/photos?place={place} | {word}
            GET /api/photos/days | {year}-05-05
            GET /api/photos/albums | Album of {word}
            GET /api/photos/sample | {word}
            GET /api/photos/clusters?zoom=5 | {lat}
            GET /api/photos/{photo} | {word}
            GET /api/photos/{photo}/faces | {word}
            GET /api/items/removed | {word}
            GET /api/selections | {usedSelection}
            GET /api/selections/{selection} | {selection}
            GET /api/selections/{selection}/files | 'action':
            GET /api/export?selection={selection}&format=csv | The soup of {word}
            GET /api/documents | The ticket of {word}
            GET /api/documents?source=email&year=2019 | {word}.txt
            GET /api/documents/{document} | The ticket of {word}
            GET /api/documents/{document}/original | application/pdf
            GET /api/documents/{document}/pages/{page=1} | image/jpeg
            GET /api/documents/{attachment} | The recipe of {word}
            GET /api/documents/{attachment}/original | The recipe of {word}
            GET /api/media/{photo} | {word}
            GET /api/media/{photo}/thumbnail | image/jpeg
            GET /api/media/{photo}/thumbnail?size=1024 | image/jpeg
            GET /api/media/{photo}/original | free{word}
            GET /api/media/{photoFile} | {word}
            GET /api/media/{photoFile}/thumbnail | image/jpeg
            GET /api/media/{photoFile}/original | free{word}
            GET /api/media/{mail}/original | The soup of {word}
            GET /api/media/{video}/playback | free{word}
            GET /api/media/{video}/motion | free{word}
            GET /api/media/{photo}/converted | video/mp4
            GET /api/media/{photo}/details | 'motion':true
            GET /api/histogram | {year}-05-01
            GET /api/devices | {word}
            GET /api/sources | 'fixes':{filePoints},
            GET /api/sources/coverage | '{year}-05':
            GET /api/vitals | {year}-05-05
            GET /api/vitals/days | {year}-05-05
            GET /api/vitals/series | 'total':{steps}.0
            GET /api/vitals/workouts | 'distanceMeters':{steps}.0
            GET /api/vitals/workouts/{workout} | 'distanceMeters':{steps}.0
            GET /api/vitals/sleep?from={year}-05-01&to={year}-06-01 | {year}-05-05
            GET /api/series?kind=steps&by=day | ,1,{steps},{steps},
            GET /api/series?kind=steps&by=none&from=2019-04-02T00:00:00Z&to=2019-04-03T00:00:00Z | ,{steps},
            GET /api/imports | {word}
            GET /api/imports/rereadable | {import}
            GET /api/imports/{import} | {word}
            GET /api/imports/{import}/rejects | {word}
            GET /api/imports/{import}/statement?path={word}.zip!/spending.csv | Kiosk of {word}
            GET /api/imports/{import}/kinds/{kind=places} | 'fix':
            GET /api/kinds/{kind=places} | 'fix':{points},
            GET /api/live/devices | {word}
            GET /api/live/devices/{tracker} | {word}
            GET /api/live/devices/{id=phone} | {word}
            GET /api/live/devices/{tracker}/journals | latitude-invalid
            GET /api/live/devices/{tracker}/journals/{journal}/rejects | {word}
            GET /api/geofences | {word}
            GET /api/geofences?format=geojson | {word}
            GET /api/geofences/{geofence} | {lat}
            GET /api/geofences/{id=home} | {word}
            GET /api/geofences/{geofence}/visits | 2019-04
            GET /api/folders | {word}
            GET /api/webhooks | {word}
            GET /api/connections | {word}
            HEAD /api/uploads/{upload} | upload-offset=[{uploaded}]
            """;

    private ReadCases() {}

    static List<Case> all() {
        var all = new ArrayList<Case>();
        READS.lines()
                .map(line -> line.split(" \\| ", 2))
                .forEach(read -> all.add(new Read(Request.of(read[0]), read[1])));
        all.add(new Read(Request.of("POST /api/search", "{'q':'ramen'}"), "{word}"));
        all.add(new Read(Request.of("POST /api/search/quotes", "{'q':'whose soup is ready'}"), "{word}"));
        all.add(new Read(Request.of("GET /api/people?sort=recent").using("apiKey"), "{word}"));
        all.add(new Read(Request.of("GET /api/search/status").using("session"), "'indexed':{indexed},"));
        all.add(new Read(Request.of("GET /api/session").using("session"), "'id':{number},"));
        all.add(new Read(
                Request.of("GET /api/media/{photo}/original?link={credential}").using("photoLink"), "free{word}"));
        all.add(new Read(
                Request.of("GET /api/media/{video}/playback?link={credential}").using("videoLink"), "free{word}"));
        all.add(new Read(
                Request.of("GET /api/media/{video}/motion?link={credential}").using("videoLink"), "free{word}"));
        all.add(new Read(
                Request.of("GET /api/media/{photo}/converted?link={credential}").using("photoLink"), "video/mp4"));
        all.add(new Read(Request.of("POST /api/shares/preview", "{'from':'2019-04-09'}"), "{awayTown}"));
        all.add(new Read(Request.of("GET /api/shared").using("shareToken"), "{awayTown}"));
        all.add(new Read(
                Request.of("POST /api/shared/unlock", "{'password':''}").using("shareToken"), "{grant}"));
        all.add(new Read(Request.of("GET /api/shared/photos/{photo}").using("photoToken"), "image/jpeg"));
        all.add(new Read(Request.of("POST /api/ask", "{'question':'Who likes ramen?'}"), "{word}"));
        impersonal().forEach(all::add);
        return all;
    }

    private static Stream<Impersonal> impersonal() {
        String maps = "All accounts share the street maps and the tile server, which the administrator sets.";
        String immich = "Only the administrator can have a server; see ImmichSearchIT.";
        String oidc = "It needs a provider; see OidcPageIT.";
        return Stream.of(
                new Impersonal(Request.of("GET /api/shared/status").using("shareToken"), 204, "It has no body."),
                new Impersonal(Request.of("GET /api/shared/map").using("shareToken"), 200, maps),
                new Impersonal(
                        Request.of("GET /api/shared/map/{z=9}/{x=0}/{y=0}").using("shareToken"), 204, maps),
                impersonal("GET /health/live", 200, "It says only that the process runs."),
                impersonal("GET /health/ready", 200, "It says only whether the server can answer."),
                impersonal("GET /api/health", 200, "It describes the server."),
                impersonal("GET /api/v1/health", 200, "It is a constant."),
                impersonal("GET /1/validate-token", 200, "It is a constant."),
                new Impersonal(Request.of("GET /1/user/{word}/listens").using("phoneKey"), 200, "It is a constant."),
                impersonal("HEAD /api/v1/health", 200, "It is a constant."),
                new Impersonal(Request.of("GET /api/v1/users/me").using("phoneKey"), 200, "It is a constant."),
                impersonal("GET /api/openapi.yaml", 200, "It is a file of the program."),
                impersonal("GET /api/session/password", 200, "It says only whether any account has a password."),
                impersonal("GET /api/oidc", 200, "It describes the server."),
                impersonal("POST /api/oidc/sign-in/start", 404, oidc),
                impersonal("POST /api/oidc/sign-in", 404, oidc),
                impersonal("POST /api/oidc/link/start", 404, oidc),
                impersonal("POST /api/oidc/link", 404, oidc),
                impersonal("GET /api/rules", 200, "The rules are part of the program."),
                impersonal("GET /api/kinds", 200, "The kinds are part of the program."),
                impersonal("GET /api/media/status", 200, "It counts only unfinished work, and none is left."),
                impersonal("GET /api/ask", 200, "It has the lake's model and a list of kinds; see AskIT."),
                impersonal("GET /api/street-labels", 200, "It has only counts."),
                impersonal("GET /api/documents/status", 200, "No work is left, and no member has a scan."),
                impersonal("POST /api/export/link", 200, "It is random; see ExportArchiveIT."),
                impersonal("GET /api/export/progress", 200, "It changes with each export; see ExportIT."),
                impersonal("GET /api/family", 200, "It is empty until the account opts in; see FamilyIT."),
                impersonal("GET /api/search/immich?q=dog", 200, immich),
                new Impersonal(Request.of("POST /api/search/immich", "{'q':'dog'}"), 200, immich),
                impersonal("GET /api/maps", 200, maps),
                impersonal("GET /api/maps/{name=town.pmtiles}", 404, maps),
                impersonal("GET /api/tile-server/{z=0}/{x=0}/{y=0}", 404, maps),
                impersonal("GET /setup/{phoneKey}/lake.properties", 200, "It repeats the key without looking it up."),
                new Impersonal(Request.of("GET /api/search/status").using("apiKey"), 200, "A key gets no counts."),
                new Impersonal(Request.of("GET /api/v1/stats").using("phoneKey"), 200, "It is a constant."),
                new Impersonal(
                        Request.of("POST /api/live/mappings/preview", "{'example':'{\\'lat\\':1,\\'lon\\':2}'}"),
                        200,
                        "It depends only on the request."));
    }

    private static Impersonal impersonal(String line, int status, String reason) {
        return new Impersonal(Request.of(line), status, reason);
    }
}
