package datapunk.lake.acceptance.isolation;

import static datapunk.lake.acceptance.isolation.Case.Scope.ADMINISTRATOR;
import static datapunk.lake.acceptance.isolation.Case.Scope.BY_ID;
import static datapunk.lake.acceptance.isolation.Case.Scope.BY_ID_OR_IGNORED;
import static datapunk.lake.acceptance.isolation.Case.Scope.FORBIDDEN;
import static datapunk.lake.acceptance.isolation.Case.Scope.OWN;
import static datapunk.lake.acceptance.isolation.Storage.FILES;

import datapunk.lake.acceptance.isolation.Case.Scope;
import datapunk.lake.acceptance.isolation.Case.Write;
import java.util.ArrayList;
import java.util.List;

/** The cases of operations that change something. They run in this order, so whatever uses a thing precedes its end. */
final class WriteCases {
    private static final String QUERY = "?lat={lat}&lon={lon}&timestamp={later}";
    private static final String FEATURES = "{'locations':[{'type':'Feature','geometry':{'type':'Point',"
            + "'coordinates':[{lon},{lat}]},'properties':{'timestamp':'{later}'}}]}";

    private final List<Write> cases = new ArrayList<>();

    private WriteCases() {}

    static List<Write> all() {
        var all = new WriteCases();
        all.addReceivers();
        all.addDevices("{tracker}", "{journal}", BY_ID);
        all.addDevices("{id=tablet}", "{tabletJournal}", OWN);
        all.addSettings();
        all.addSecondFactor();
        all.addConnections();
        all.addGeofences();
        all.addSharing();
        all.addEdits();
        all.addUploads();
        all.addImports();
        return all.cases;
    }

    private void add(Scope scope, String line, String body, String table) {
        cases.add(new Write(Request.of(line, body), scope, table));
    }

    /** A point from the sender's phone. Every account has a device with that ID. */
    private void addPoint(String line, String body) {
        cases.add(new Write(Request.of(line, body).using("phoneKey"), OWN, "block"));
    }

    private void addReceivers() {
        for (String path : List.of("/in", "/in/{credential}")) {
            addPoint("GET " + path + QUERY, "");
            addPoint("POST " + path, Belongings.LOCATION);
            addPoint("PUT " + path, Belongings.LOCATION);
        }
        addPoint("POST /api/v1/owntracks/points?api_key={credential}", Belongings.LOCATION);
        addPoint("POST /api/v1/overland/batches?api_key={credential}", FEATURES);
        addPoint(
                "POST /api/v1/traccar/points?api_key={credential}",
                "{'device_id':'phone','location':{'timestamp':'{later}','latitude':{lat},'longitude':{lon}}}");
        addPoint("POST /api/v1/points", FEATURES);
        addPoint("POST /api/v1/ingest/owntracks?token={credential}", Belongings.LOCATION);
        addPoint("POST /api/v1/ingest/overland?token={credential}", FEATURES);
        addPoint("POST /api/v1/ingest/gpslogger", Belongings.LOCATION);
        addPoint("POST /api/v2/gpslogger/file", Belongings.LOCATION);
        addPoint("POST /pub?u=member&d=tracker-2", Belongings.LOCATION);
        addPoint("POST /api/webhook/{credential}", "{'type':'update_location','data':{'gps':[{lat},{lon}]}}");
        addPoint("GET /logGet/{credential}/{device=tracker-2}" + QUERY, "");
        addPoint("POST /logPost/{credential}/{device=tracker-2}" + QUERY, "");
        addPoint("POST /logPostMultiple/{credential}/{device=tracker-2}", "{'points':[[{lat},{lon},{later}]]}");
        addPoint("GET /log/{app=gpslogger}/{credential}/{device=tracker-2}" + QUERY, "");
        addPoint("POST /log/{app=owntracks}/{credential}/{device=tracker-2}", Belongings.LOCATION);
        String listen =
                "{'listen_type':'single','payload':[{'listened_at':{later},'track_metadata':{'track_name':'A'}}]}";
        cases.add(new Write(Request.of("POST /1/submit-listens", listen).using("phoneKey"), OWN, "item"));
        String observation = "{'time':{later},'lat':{lat},'lon':{lon},'device':'tracker-2'}";
        addPoint("POST /api/observations", observation);
        cases.add(new Write(
                Request.of("POST /api/observations", observation).withHeader("Idempotency-Key", "same"), OWN, "block"));
    }

    /** For a device that only one member has, and for an ID that every account has. */
    private void addDevices(String id, String day, Scope scope) {
        String device = " /api/live/devices/" + id;
        add(scope, "PATCH" + device, "{'name':'Renamed'}", "live_device");
        add(scope, "POST" + device + "/reread", "", "");
        add(scope, "POST" + device + "/key", "{}", "live_device");
        add(scope, "DELETE" + device + "/key", "", "live_device");
        add(scope, "DELETE" + device + "/journals/" + day, "", "journal");
        add(scope, "DELETE" + device + "?forget=true", "", "live_device");
    }

    private void addSecondFactor() {
        String confirmation = "{'password':'password of {number}','code':'{secondFactorCode}'}";
        for (String action : List.of("enable", "recovery-codes", "disable")) {
            add(OWN, "POST /api/second-factor/" + action, confirmation, "second_factor");
        }
        add(OWN, "POST /api/second-factor/setup", "", "second_factor");
    }

    private void addSettings() {
        add(OWN, "POST /api/live/devices", "{'name':'Bicycle','app':'other'}", "live_device");
        add(FORBIDDEN, "POST /api/live/devices", "{'name':'Car','app':'other','key':'{phoneKey}'}", "");
        add(BY_ID_OR_IGNORED, "DELETE /api/sessions/{sessionId}", "", "session");
        add(
                OWN,
                "POST /api/session/password",
                "{'name':'Member {number}','password':'password of {number}'}",
                "session");
        cases.add(new Write(Request.of("POST /api/session/handover").using("session"), OWN, "sign_in_code"));
        add(OWN, "PUT /api/checklist", "{'dismissed':true}", "account");
        add(OWN, "PUT /api/display-name", "{'displayName':'Kim'}", "account");
        cases.add(new Write(Request.of("DELETE /api/session").using("session"), OWN, "session"));
        add(OWN, "POST /api/session", "{'token':'{credential}'}", "session");
        add(OWN, "DELETE /api/sessions", "", "session");
        add(OWN, "POST /api/password/delete", "", "account_password");
        add(OWN, "PUT /api/password", "{'password':'password of {number}'}", "account_password");
        // The member who goes first needs a session again, which the other one must not end.
        add(OWN, "POST /api/session", "{'token':'{credential}'}", "session");
        add(OWN, "POST /api/keys", "{'name':'Script','kinds':['mail']}", "api_key");
        add(BY_ID, "DELETE /api/oidc/identities/{identity}", "", "oidc_identity");
        add(BY_ID, "DELETE /api/keys/{key}", "", "api_key");
        add(OWN, "PUT /api/search/settings", "{'meaning':false}", "embedding_state");
        add(OWN, "PUT /api/street-labels", "{'tileServer':''}", "tile_consent");
        add(OWN, "DELETE /api/ask/consent", "", "llm_consent");
        add(OWN, "PUT /api/ask/consent", "{'url':'{modelUrl}','model':'m','kinds':['mail']}", "llm_consent");
        add(OWN, "PUT /api/documents/ocr", "{'enabled':false}", "ocr_setting");
        add(BY_ID, "POST /api/documents/{document}/ocr", "", "document_text");
        // Members may not post to this machine, and a test must not name another one.
        add(ADMINISTRATOR, "POST /api/webhooks", "{'url':'{receiver}','type':['import']}", "webhook");
        add(BY_ID, "POST /api/webhooks/{webhook}/test", "", "webhook");
        add(BY_ID, "DELETE /api/webhooks/{webhook}", "", "webhook");
        add(BY_ID, "DELETE /api/folders?path={folder}", "", "watched_folder");
    }

    private void addConnections() {
        // Members may not reach this address, and the administrator may not use their IDs.
        String calendar = "{'kind':'ics','address':'{receiver}','allowUnencrypted':true";
        add(FORBIDDEN, "POST /api/connections/test", calendar + ",'id':'{connection}'}", "");
        add(FORBIDDEN, "PUT /api/connections/{connection}", calendar + "}", "");
        add(ADMINISTRATOR, "POST /api/connections", calendar + "}", "connection");
        add(
                ADMINISTRATOR,
                "POST /api/connections/sign-in",
                "{'kind':'imap','address':'127.0.0.1','user':'a','allowUnencrypted':true,'oauth':{'clientId':'a','tenant':'{receiver}'}}",
                "");
        add(BY_ID, "POST /api/connections/{connection}/sync", "{'full':true}", "connection");
        add(BY_ID, "POST /api/connections/{connection}/pause", "", "connection");
        add(BY_ID, "POST /api/connections/{connection}/resume", "", "connection");
        add(BY_ID, "DELETE /api/connections/{connection}?data=keep", "", "connection");
    }

    private void addGeofences() {
        add(OWN, "POST /api/geofences", "{'name':'Work','lon':{lon},'lat':{lat}}", "geofence");
        add(BY_ID, "POST /api/geofences", "{'name':'Place','place':'{place}'}", "geofence");
        add(BY_ID, "PATCH /api/geofences/{geofence}", "{'radius':200}", "geofence");
        add(BY_ID, "DELETE /api/geofences/{geofence}", "", "geofence");
        add(OWN, "PATCH /api/geofences/{id=home}", "{'radius':200}", "geofence");
        add(OWN, "DELETE /api/geofences/{id=home}", "", "geofence");
        // Opting in is meant to reveal a position; see FamilyIT.
        add(OWN, "PUT /api/family", "{'sharing':false}", "");
    }

    private void addSharing() {
        add(OWN, "POST /api/shares", "{'from':'2019-04-09'}", "share_link");
        add(BY_ID, "POST /api/shares", "{'from':'{year}-05-05','photos':['{photo}']}", "share_link");
        add(BY_ID, "DELETE /api/shares/{share}", "", "share_link");
        add(OWN, "POST /api/privacy-zones", "{'name':'Work','lon':{lon},'lat':{lat}}", "privacy_zone");
        add(BY_ID, "PATCH /api/privacy-zones/{privacyZone}", "{'radius':300}", "privacy_zone");
        add(BY_ID, "DELETE /api/privacy-zones/{privacyZone}", "", "privacy_zone");
    }

    private void addEdits() {
        add(
                OWN,
                "POST /api/corrections",
                "{'corrections':[{'kind':'set-note','subject':'day','date':'2019-04-02','text':'Changed'}]}",
                "correction");
        add(
                OWN,
                "POST /api/corrections",
                "{'corrections':[{'kind':'delete','start':'2019-04-{day}T01:00:00Z','end':'2019-04-{day}T03:00:00Z',"
                        + "'originals':'keep'}]}",
                "block");
        add(
                BY_ID,
                "POST /api/corrections",
                "{'corrections':[{'kind':'move-photo','photo':'{photo}','lon':{lon},'lat':{lat}}]}",
                "correction");
        add(
                OWN,
                "POST /api/corrections",
                "{'corrections':[{'kind':'link-person','person':'holm@example.org','other':'photos:Ida'}]}",
                "correction");
        add(
                BY_ID,
                "POST /api/corrections",
                "{'corrections':[{'kind':'name-document','document':'{document}','name':'Changed'}]}",
                "correction");
        add(
                BY_ID,
                "POST /api/corrections",
                "{'corrections':[{'kind':'unlink-payment','payment':'{payment}','link':'place'}]}",
                "correction");
        add(BY_ID, "DELETE /api/corrections/{correction}", "", "correction");
        add(BY_ID, "DELETE /api/corrections/{batch}?batch=true", "", "correction");
        add(BY_ID, "POST /api/selections", "{'ids':['{photo}']}", "selection");
        add(BY_ID, "POST /api/selections/{selection}/stop", "", "");
        add(BY_ID, "POST /api/selections/{usedSelection}/restore", "", "selection");
        add(BY_ID, "POST /api/selections/{emptySelection}/hide", "", "selection");
        add(BY_ID, "POST /api/selections/{otherSelection}/delete", "", "selection");
        add(BY_ID, "POST /api/items/restore", "{'ids':['{hidden}']}", "hidden_item");
        add(OWN, "POST /api/items/trash/restore", "{'kind':'message'}", "");
        add(BY_ID, "POST /api/items/hide", "{'ids':['{appointment}']}", "hidden_item");
        add(BY_ID, "POST /api/items/delete", "{'ids':['{photo}','{mail}'],'originals':'keep'}", "item");
        add(OWN, "POST /api/media/copy", "", "");
        add(OWN, "POST /api/media/scan", "", "");
        add(OWN, "POST /api/rebuild", "", "");
    }

    private void addUploads() {
        add(OWN, "POST /api/uploads", "{'name':'a.json','size':10}", FILES);
        add(BY_ID, "PATCH /api/uploads/{upload}?offset={uploaded}", "more", FILES);
        add(BY_ID_OR_IGNORED, "DELETE /api/uploads/{upload}", "", FILES);
        add(FORBIDDEN, "POST /api/imports", "{'uploads':[{'sha256':'{archiveHash}','name':'a.zip'}]}", "");
        add(FORBIDDEN, "POST /api/imports", "{'paths':['{folderPath}']}", "");
    }

    private void addImports() {
        add(BY_ID, "DELETE /api/imports/{import}/kinds/{kind=health}", "", "series");
        add(BY_ID, "POST /api/imports", "{'uploads':[{'id':'{completeUpload}'}]}", "import");
        add(BY_ID, "DELETE /api/imports/{commonImport}", "", "import");
        add(BY_ID, "POST /api/imports/{import}/reread?acceptFewer=true", "", "import");
        add(OWN, "POST /api/imports/sample", "", "import");
        add(BY_ID, "POST /api/imports/{pausedImport}/pause", "", "import");
        add(BY_ID, "POST /api/imports/{unwantedImport}/cancel", "", "import");
        add(BY_ID, "POST /api/imports/{pausedImport}/resume", "", "import");
        add(OWN, "DELETE /api/kinds/{kind=contacts}", "", "item");
    }
}
