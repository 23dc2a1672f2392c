package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.nmea.NmeaReader;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.SpeedUnit;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** The protocols that state one point as names and values, in a query, a form or a JSON object. */
final class FlatProtocols {
    private static final Set<String> ULOGGER_GREETINGS = Set.of("auth", "addtrack");
    private static final Set<App> IN_METRES = Set.of(App.OSMAND, App.COLOTA, App.GPSLOGGER, App.PHONETRACK);

    private FlatProtocols() {}

    static void json(JsonTree value, Elements elements) {
        var fields = new Fields(value);
        if (elements.message().app() == App.API
                || fields.has("kind")
                || (fields.has("time") && Name.LAT.isIn(fields))) {
            elements.speaks(App.API);
            PushRecord.read(fields, elements);
            return;
        }
        if (!Name.LAT.isIn(fields) && elements.index() < 0) {
            fields.add(JsonTree.ofTexts(elements.message().parameters()));
        }
        point(fields, fields.has("tst") ? App.COLOTA : App.OTHER, elements);
    }

    static void form(Fields fields, Elements elements) {
        String action = fields.get("action").text().orElse("");
        if (ULOGGER_GREETINGS.contains(action)) {
            elements.speaks(App.ULOGGER);
        } else if (action.equals("addpos")) {
            fields.take("action", "trackid");
            point(fields, App.ULOGGER, elements);
            elements.speaks(App.ULOGGER);
        } else if (fields.has("gprmc")) {
            openGts(fields, elements);
        } else if (fields.has("kind")) {
            PushRecord.read(fields, elements);
        } else {
            point(fields, fields.has("id", "deviceid") ? App.TRACCAR_CLIENT : App.OSMAND, elements);
        }
    }

    /** @param likely the app that sends such fields, if neither address nor device names one */
    private static void point(Fields fields, App likely, Elements elements) {
        App app = elements.appOr(likely);
        boolean traccar = likely == App.TRACCAR_CLIENT || app == App.TRACCAR_CLIENT;
        elements.speaks(traccar ? App.TRACCAR_CLIENT : app);
        if (traccar) {
            fields.put("device", fields.take("id", "deviceid"));
        }
        String[] pair = fields.get("location").text().orElse("").split(",", 3);
        if (pair.length == 2 && !Name.LAT.isIn(fields)) {
            fields.take("location");
            fields.put("lat", new JsonTree.TextNode(pair[0]));
            fields.put("lon", new JsonTree.TextNode(pair[1]));
        }
        if (elements.appOr(App.OTHER) == App.OSMAND && !Name.ACCURACY.isIn(fields)) {
            // What OsmAnd calls HDOP is the accuracy in metres.
            fields.put("accuracy", fields.take("hdop"));
        }
        if (Name.LAT.isIn(fields) || Name.LON.isIn(fields)) {
            // The app in the address decides, but Colota sends m/s in all its templates.
            App sending = elements.settings().app() == App.COLOTA ? App.COLOTA : elements.appOr(App.OTHER);
            boolean knots = traccar && fields.has("speed") && !IN_METRES.contains(sending);
            SpeedUnit usual = app == App.OWNTRACKS && fields.has("vel")
                    ? OwnTracksMessages.speedUnit(fields::get, elements)
                    : SpeedUnit.METRES_PER_SECOND;
            new StatedPoint(fields, elements).emit(elements.speedUnitOr(knots ? SpeedUnit.KNOTS : usual));
        } else if (likely == App.TRACCAR_CLIENT && app != App.WEBHOOK) {
            new StatedPoint(fields, elements).emitStatus();
        } else {
            elements.rejectNext(Elements.UNKNOWN, "", fields.fragment());
        }
    }

    private static void openGts(Fields fields, Elements elements) {
        elements.speaks(App.GPSLOGGER);
        var found = new FoundRecords();
        String sentence = fields.take("gprmc").text().orElse("") + "\n";
        FoundRecords.read(new NmeaReader(), sentence.getBytes(StandardCharsets.UTF_8), found);
        if (found.records().size() != 1 || !(found.records().getFirst() instanceof PositionRecord fix)) {
            elements.rejectNext(found.firstReason().orElse("position-missing"), "gprmc", fields.fragment());
            return;
        }
        fields.take("acct", "code");
        fields.put("device", fields.take("dev", "id"));
        fields.put("timestamp", new JsonTree.WholeNode(fix.time()));
        fields.put("lat", Fields.node(fix.latE9() / 1e9));
        fields.put("lon", Fields.node(fix.lonE9() / 1e9));
        fields.put("speed", Fields.node(fix.measurements().speed()));
        fields.put("course", Fields.node(fix.measurements().course()));
        if (fields.get("batt").number().orElse(-1) == 0) {
            // GPSLogger writes this when it does not know the charge.
            fields.take("batt");
        }
        new StatedPoint(fields, elements).emit(SpeedUnit.METRES_PER_SECOND);
    }
}
