package datapunk.lake.formats.owntracks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.chat.ChatFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What both readers promise, because recorded and received messages are the same. */
final class OwnTracksReaderTest {
    private static final String LOCATION =
            "{'_type':'location','lat':52.52,'lon':13.405,'tst':1718447400,'acc':8,'vel':36,'cog':-1,'batt':87,'m':1}";

    private static CollectingSink json(String text) {
        return CollectingSink.of(new OwnTracksJsonReader(), text);
    }

    private static CollectingSink recorded(String path, String... messages) throws IOException {
        var text = new StringBuilder();
        for (String message : messages) {
            text.append("2024-06-15T10:30:01Z\t*                 \t")
                    .append(message)
                    .append('\n');
        }
        var sink = new CollectingSink();
        byte[] bytes = text.toString().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        new OwnTracksRecorderReader().read(new Content(new ByteArrayInputStream(bytes), path, name -> false), sink);
        return sink;
    }

    private static String with(String message, String more) {
        return message.substring(0, message.length() - 1) + "," + more + "}";
    }

    @Test
    void aLocationIsAFixAndTheChargeOfThePhone() {
        CollectingSink sink = json("[" + LOCATION + "]");
        PositionRecord fix = sink.positions().getFirst();
        assertEquals(1_718_447_400_000L, fix.time());
        assertEquals(52_520_000_000L, fix.latE9());
        assertEquals(
                new PositionRecord.Details(8, Double.NaN, Double.NaN, 10, Double.NaN),
                fix.measurements(),
                "km/h become m/s, and -1 is unknown");
        assertEquals("{\"m\":1}", fix.attributes());
        MeasurementRecord battery = sink.measurements().getFirst();
        assertEquals(ObservationKind.BATTERY, battery.kind());
        assertEquals(87, battery.value());
    }

    @Test
    void aMessageThatWasSentAgainStatesTheSame() throws IOException {
        CollectingSink sink = recorded(
                "a.rec",
                with(LOCATION, "'topic':'owntracks/Jane/Phone'"),
                with(LOCATION, "'created_at':1718450000,'_http':true,'topic':'owntracks/jane/phone'"));
        PositionRecord first = sink.positions().getFirst();
        PositionRecord again = sink.positions().getLast();
        assertEquals(first.attributes(), again.attributes());
        assertEquals("jane/phone", first.device());
        assertEquals(first.device(), again.device());
        assertNotEquals(first.position(), again.position());
    }

    @Test
    void theDeviceIsNamedByTheTopicOrByTheFolderOfTheRecorder() throws IOException {
        assertEquals(
                "jane/phone",
                recorded("store/rec/jane/phone/2024-06.rec", LOCATION)
                        .positions()
                        .getFirst()
                        .device());
        assertEquals("jane/phone", DeviceName.ofTopic("home/owntracks/Jane/Phone/event"));
        assertEquals(
                "jp",
                recorded("2024-06.rec", with(LOCATION, "'tid':'jp'"))
                        .positions()
                        .getFirst()
                        .device());
    }

    @Test
    void placesAndTheirBordersAreItems() {
        CollectingSink sink = json("[{'_type':'waypoints','waypoints':["
                + "{'_type':'waypoint','desc':'Home','lat':1.5,'lon':2.5,'rad':50,'tst':1700000000}]},"
                + "{'_type':'transition','event':'leave','desc':'Home','lat':1.6,'lon':2.6,'tst':1718447400}]");
        ItemRecord place = sink.only(ObservationKind.PLACE);
        assertEquals("Home", place.texts().title());
        assertEquals(Shape.point(2.5, 1.5), place.shape().orElseThrow());
        assertEquals(ItemRecord.key("waypoint", 1_700_000_000_000L), place.key(), "it may be renamed");
        assertEquals("leave Home", sink.only(ObservationKind.APP_USE).texts().title());
        assertEquals(List.of(), sink.positions());
    }

    @Test
    void stepsAreMeasuredFromTheirBeginningToTheirEnd() {
        CollectingSink sink = json(
                "{'_type':'steps','tst':1718447999,'from':1718447400,'to':1718447520,'steps':120,'distance':90,'floorsup':-1}");
        assertEquals(
                List.of("STEPS 120.0", "DISTANCE 90.0"),
                sink.measurements().stream()
                        .map(m -> m.kind() + " " + m.value())
                        .toList());
        assertEquals(
                Span.between(1_718_447_400_000L, 1_718_447_520_000L),
                sink.measurements().getFirst().span());
    }

    @Test
    void whatCannotOrShallNotBeReadIsCounted() throws IOException {
        CollectingSink sink = recorded(
                "a.rec",
                "{'_type':'encrypted','data':'c2VjcmV0'}",
                "{'_type':'configuration','password':'x'}",
                "{'_type':'lwt','tst':1718447400}",
                "{'_type':'location','lat':1,'lon':2}",
                "{'_type':'location','lat':91,'lon':2,'tst':1718447400}",
                "{'_type':",
                "C2,561ebac3,v,50123456");
        assertEquals(
                List.of(
                        "encrypted-key-needed data",
                        "time-missing tst",
                        "latitude-out-of-range lat",
                        "json-malformed ",
                        "message-missing "),
                sink.reasons());
        assertEquals(1, sink.counted("type_configuration"));
        assertEquals("lwt", sink.only(ObservationKind.DEVICE_STATE).texts().title());
        assertEquals(7, sink.counted("lines"));
    }

    @Test
    void messagesMayBeAListLinesOneObjectOrAnAnswerOfTheRecorder() {
        assertEquals(2, json("[" + LOCATION + "," + LOCATION + "]").counted("points"));
        assertEquals(2, json(LOCATION + "\n\n" + LOCATION + "\n").counted("points"));
        assertEquals(1, json(LOCATION.replace(",", ",\n")).counted("points"));
        assertEquals(
                1, json("{'count':1,'data':[" + LOCATION + "],'status':200}").counted("points"));
        assertEquals(
                1,
                json("[" + LOCATION.replace("_type", "type") + "]").positions().size());
    }

    @Test
    void aLineOfAnyLengthCostsOnlyItself() throws IOException {
        CollectingSink sink =
                recorded("a.rec", with(LOCATION, "'x':'" + "long".repeat(LineReader.LONGEST) + "'"), LOCATION);
        assertEquals(List.of("json-malformed "), sink.reasons());
        assertEquals(1, sink.positions().size());
        assertTrue(sink.positions().getFirst().position() > 4 * LineReader.LONGEST);
    }

    @Test
    void areRecognisedByTheirMessages() {
        assertTrue(certainty("[" + LOCATION + "]") > 0);
        assertTrue(certainty("{'count':1,'data':[" + LOCATION + "]}") > 0);
        assertEquals(0, certainty("[{'type':'Feature','lat':1}]"));
        assertEquals(0, certainty("{'data':[{'lat':1,'lon':2}]}"));
        var recorder = new OwnTracksRecorderReader();
        assertTrue(recorder.certainty(head("2024-06-15T10:30:01Z  *  " + LOCATION)) > 0);
        assertEquals(0, recorder.certainty(head("2024-06-15T10:30:01Z,52.1,13.4")));
    }

    private static int certainty(String text) {
        return new OwnTracksJsonReader().certainty(head(text));
    }

    private static ContentHead head(String text) {
        return new ContentHead(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"count":2,"locations":[@,@]} | [null, null]
        {"ada":{"old":[]},"Sam.L":{"phone":[@],"tab.2":[@]},"data":{"car":[@]}} | [sam.l/phone, sam.l/tab.2, data/car]
        """)
    void theExportsOfTheRecorderAreRead(String wrapper, String devices) {
        String text = wrapper.replace("@", LOCATION).replace('\'', '"');
        assertEquals("owntracks-json", ChatFiles.format(text));
        CollectingSink sink = json(text);
        assertEquals(
                devices,
                sink.positions().stream().map(PositionRecord::device).toList().toString());
        assertEquals(List.of(), sink.reasons());
        assertEquals(List.of(), sink.partial);
    }

    @Test
    void aDamagedFirstRecordDoesNotPreventAGroupedExport() {
        CollectingSink sink = json("{'sam':{'phone':[{'lat':NaN}," + LOCATION + "]}}");
        assertEquals(1, sink.positions().size());
        assertEquals(1, sink.rejects.size());
    }
}
