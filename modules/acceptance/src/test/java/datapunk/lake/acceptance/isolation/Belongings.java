package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Gives a member something of every kind, and names its IDs for the placeholders of the cases. */
record Belongings(Account member, TestDatabase database) {
    /** An OwnTracks message from the member's home that is newer than all before. */
    static final String LOCATION = "{'_type':'location','tst':{later},'lat':{lat},'lon':{lon},'acc':8,'tid':'ph'}";

    /** The devices of a member. Each has one point, and its key is named like {@code phoneKey}. */
    static final List<String> DEVICES = List.of("phone", "tablet", "tracker");

    private static final Set<String> UNFINISHED = Set.of("queued", "running", "waiting");

    /** Adds a browser session, an API key, and two devices whose IDs are the same in every account. */
    static void addCredentials(Account account) {
        account.put("session", signIn(account));
        account.put(
                "apiKey",
                account.own(
                                "POST /api/keys",
                                "{'name':'Assistant','kinds':['places','health','photos','mail','appointments','contacts',"
                                        + "'chats','posts','contacts','web','documents','devices','money','bookings']}")
                        .at("/key"));
        addShareLinks(account, "{'live':true}", "{'live':true}");
        account.put("phoneKey", addDevice(account, "Phone").at("/key"));
        account.put("tabletKey", addDevice(account, "Tablet").at("/key"));
    }

    private static void addShareLinks(Account account, String days, String photos) {
        Reply link = account.own("POST /api/shares", days);
        account.put("share", link.at("/id"));
        account.put("shareToken", link.at("/token"));
        account.put("photoToken", account.own("POST /api/shares", photos).at("/token"));
        Request unlock =
                Request.of("POST /api/shared/unlock", "{'password':''}").using("shareToken");
        account.put("grant", account.send(unlock.about(account)).at("/grant"));
    }

    private static String signIn(Account account) {
        return account.send(Request.of("POST /api/session", "{'token':'{credential}'}")
                        .about(account))
                .at("/secret");
    }

    private static Reply addDevice(Account account, String name) {
        return account.own(
                "POST /api/live/devices", "{'name':'" + name + "','app':'other','friends':true,'own':false}");
    }

    /** Adds everything. The place is the ID of the lake's data folder. */
    void add(Path folder, String place) throws IOException {
        addCredentials(member);
        member.own("PUT /api/password", "{'password':'password of {number}'}");
        member.own("POST /api/second-factor/setup");
        member.own("PUT /api/ask/consent", "{'url':'{modelUrl}','model':'m','kinds':['mail']}");
        byte[] archive = Life.archive(member);
        member.put("archiveHash", new Sha256().add(archive).hex());
        member.put("import", load(member, "{word}.zip", archive));
        member.put("commonImport", load(member, "History.json", Life.pageVisit("2019-03-01")));
        member.put(
                "upload",
                upload(
                        member,
                        "{word}.json",
                        10_000,
                        member.fill("{word}".repeat(member.number)).getBytes(UTF_8)));
        member.put("uploaded", member.get("word").length() * member.number);
        byte[] page = Life.pageVisit("2019-03-02");
        member.put("completeUpload", upload(member, "History.json", page.length, page));
        member.put(
                "key",
                member.own("POST /api/keys", "{'name':'{word}','kinds':['mail']}")
                        .at("/id"));
        member.put("sessionId", member.own("GET /api/sessions").at("/sessions/0/id"));
        member.put("session", signIn(member));
        addCorrections();
        addGeofences();
        member.put(
                "privacyZone",
                member.own("POST /api/privacy-zones", "{'name':'{word}','lon':0,'lat':0}")
                        .at("/id"));
        addLiveData();
        addRows(folder, place);
    }

    private static String upload(Account member, String name, int size, byte[] bytes) {
        String id = member.own("POST /api/uploads", "{'name':'" + name + "','size':" + size + "}")
                .at("/id");
        member.send(Request.of("PATCH /api/uploads/" + id + "?offset=0"), BodyPublishers.ofByteArray(bytes))
                .succeeded();
        return id;
    }

    /** Imports a file, waits for the end, and returns the ID of the import. */
    static String load(Account account, String name, byte[] bytes, String... without) {
        String upload = upload(account, name, bytes.length, bytes);
        String id = account.own(
                        "POST /api/imports",
                        "{'uploads':[{'id':'" + upload + "'}],'without':" + JsonArray.of((Object[]) without) + "}")
                .at("/id");
        String status = Await.value(
                "the import has ended",
                () -> Optional.of(account.own("GET /api/imports/" + id).at("/status"))
                        .filter(now -> !UNFINISHED.contains(now)));
        assertEquals("done", status);
        return id;
    }

    private void addCorrections() {
        member.put("correction", member.own("POST /api/corrections", """
                {'corrections':[{'kind':'set-note','subject':'day','date':'2019-04-02','text':'Ramen at {word}'},
                 {'kind':'name-place','lon':{lon},'lat':{lat},'name':'Home of {word}'}]}""").at("/ids/0"));
        member.put("batch", member.own("POST /api/corrections", """
                {'corrections':[{'kind':'set-note','subject':'day','date':'2019-04-13','text':'Rain'},
                 {'kind':'set-note','subject':'day','date':'2019-04-14','text':'Sun'}]}""").at("/ids/0"));
        member.put("hidden", entry(member, "{year}-05-05", "Birthday"));
        member.own("POST /api/items/hide", "{'ids':['{hidden}']}");
    }

    /** The ID of the entry of a UTC day whose JSON has this text. */
    private static String entry(Account member, String day, String text) {
        Reply entries = member.own("GET /api/entries?from=%sT00:00:00Z&to=%<sT23:59:59Z".formatted(day));
        return find(entries, "entries", text).getString("id");
    }

    private static JsonObject find(Reply reply, String array, String text) {
        return reply.json().getJsonArray(array).stream()
                .map(JsonObject.class::cast)
                .filter(element -> element.encode().contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError("Nothing has " + text + ": " + reply));
    }

    /** Every account has the geofence {@code home}, and only this member has the other one. */
    private void addGeofences() {
        member.own("POST /api/geofences", "{'id':'home','name':'Home of {word}','lon':{lon},'lat':{lat}}");
        member.put(
                "geofence",
                member.own("POST /api/geofences", "{'name':'Town {number}','lon':{lon},'lat':{lat},'radius':5000}")
                        .at("/id"));
    }

    /** Only this member has a device with the ID of the tracker. */
    private void addLiveData() {
        Reply tracker = addDevice(member, "Tracker {number}");
        member.put("tracker", tracker.at("/device/id"));
        member.put("trackerKey", tracker.at("/key"));
        for (String device : DEVICES) {
            String id = device.equals("tracker") ? "{tracker}" : device;
            member.own("PATCH /api/live/devices/" + id, "{'name':'The " + device + " of {word}'}");
            for (String message : List.of(LOCATION, LOCATION.replace("{lat}", "'{word}'"))) {
                member.send(Request.of("POST /in", message)
                                .using(device + "Key")
                                .about(member))
                        .succeeded();
            }
        }
    }

    /**
     * Adds what a member cannot: watched folders need the local key, only the administrator can reach this machine,
     * and only an upgrade makes a file worth re-reading.
     */
    private void addRows(Path folder, String place) throws IOException {
        Path watched = Files.createDirectories(folder.resolve("watched-" + member.number));
        member.put("folder", URLEncoder.encode(watched.toString(), UTF_8));
        for (Path path : List.of(watched, Files.createDirectories(folder.resolve(member.get("word"))))) {
            database.execute(
                    "insert into watched_folder (shard_key, place, path, without) values (%d, '%s', '%s', '{}')"
                            .formatted(member.number, place, path));
        }
        member.put("folderPath", watched);
        database.execute("update reading set due = now() where format like '%csv%' and shard_key = " + member.number);
        member.put("identity", UUID.randomUUID());
        database.execute("insert into oidc_identity (shard_key, id, lookup_hash, issuer, subject, label)"
                + " values (%d, '%2$s', '%2$s', 'https://id.test', '%2$s', '%3$s')"
                        .formatted(member.number, member.get("identity"), member.get("word")));
        member.put("connection", UUID.randomUUID());
        database.execute(
                """
                insert into connection (shard_key, id, kind, name, address, user_name, allow_unencrypted, certificate,
                                        folders, secret, key_id, due)
                values (%d, '%s', 'ICS', '%s', '%s', '', true, '', '{}', 'unreadable', 'lost', null)
                """.formatted(member.number, member.get("connection"), member.get("word"), member.get("receiver")));
        member.put("webhook", UUID.randomUUID());
        // After a failure, a webhook rests until it is due.
        database.execute("""
                insert into webhook (shard_key, id, url, secret, types, devices, box, mark, failures, due)
                values (%d, '%s', '%s', 'whsec_c2VjcmV0', '{import}', '{}', '{}', 0, 1, now() + interval '1 hour')
                """.formatted(member.number, member.get("webhook"), member.fill("{receiver}/{word}")));
    }

    /** Adds two paused imports, because a small import ends before a request could pause it. */
    void addPausedImports() {
        for (String name : List.of("pausedImport", "unwantedImport")) {
            member.put(name, UUID.randomUUID());
            database.execute("""
                    insert into import select (jsonb_populate_record(i,
                        '{"id":"%s","status":"queued","finished":null,"paused":true,"starts":1}')).*
                    from import i where id = '%s'
                    """.formatted(member.get(name), member.get("commonImport")));
        }
    }

    /** The selections that get an action are empty, so that it changes nothing that another case needs. */
    private static void addSelections(Account member) {
        member.put(
                "selection",
                member.own("POST /api/selections", "{'ids':['{mail}']}").at("/id"));
        for (String name : List.of("usedSelection", "emptySelection", "otherSelection")) {
            member.put(
                    name,
                    member.own("POST /api/selections", "{'ids':['{mail}'],'except':['{mail}']}")
                            .at("/id"));
        }
        member.own("POST /api/selections/{usedSelection}/hide", "");
        Await.until(
                "the selection is hidden",
                () -> member.own("GET /api/selections/{usedSelection}")
                        .at("/status")
                        .equals("done"));
    }

    /** Finds the IDs of derived data, once the member's background work is done. */
    static void findIds(Account member) {
        member.put(
                "place",
                find(member.own("GET /api/places"), "places", "Home of").getString("id"));
        member.put("mail", entry(member, "2019-04-02", "Ramen with"));
        member.put("document", member.own("GET /api/documents?type=pdf").at("/documents/0/id"));
        member.put("attachment", member.get("mail") + ".1");
        addSelections(member);
        member.put("workout", member.own("GET /api/vitals/workouts").at("/workouts/0/id"));
        member.put("appointment", entry(member, "2019-04-02", "Dinner"));
        member.put("person", member.own("GET /api/people").at("/people/0/id"));
        member.put("conversation", member.own("GET /api/chats").at("/conversations/0/id"));
        member.put("chatMessage", member.own("GET /api/chats").at("/conversations/0/last/id"));
        member.put("video", member.own("GET /api/photos").at("/photos/0/id"));
        member.put("photoFile", member.own("GET /api/photos").at("/photos/1/file/id"));
        member.put("photo", member.own("GET /api/photos").at("/photos/1/id"));
        member.put("photoLink", member.own("GET /api/media/{photo}").at("/url").replaceFirst(".*link=", ""));
        Await.until(
                "the video is converted",
                () -> member.own("GET /api/media/{photo}/converted").status() == 200);
        member.put("videoLink", member.own("GET /api/media/{video}").at("/url").replaceFirst(".*link=", ""));
        member.put(
                "journal",
                find(member.own("GET /api/live/devices/{tracker}/journals"), "journals", "latitude-invalid")
                        .getString("day"));
        member.put(
                "tabletJournal",
                member.own("GET /api/live/devices/tablet/journals").at("/journals/0/day"));
        // The photo was taken at home.
        member.own(
                "PATCH /api/privacy-zones/"
                        + member.own("GET /api/privacy-zones").at("/zones/0/id"),
                "{'enabled':false}");
        addShareLinks(member, "{'from':'2019-04-09','to':'2019-04-10'}", "{'from':'{year}-05-05','photos':true}");
        member.put("payment", member.own("GET /api/payments").at("/payments/0/id"));
        member.put("result", member.own("GET /api/search?q=soup").at("/results/0/id"));
    }
}
