package datapunk.lake.formats.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that apps send and that do not mean what they seem to. */
class AppQuirksTest {
    private static final long NOON = Instant.parse("2025-03-30T12:00:00Z").toEpochMilli();
    private static final long HOUR = 3_600_000;

    private static CollectingSink read(App app, String body) {
        var sink = new CollectingSink();
        byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        var message = new Message(bytes, "", Map.of(), "", App.OTHER, NOON + 24 * HOUR);
        new MessageReader().read(message, MessageSettings.of(app), _ -> sink);
        return sink;
    }

    private static <T> List<T> all(CollectingSink sink, Class<T> type) {
        return sink.records.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static CollectingSink overland(String properties) {
        return read(
                App.OVERLAND,
                "{'locations':[{'geometry':{'type':'Point','coordinates':[8.6,50.1]},"
                        + "'properties':{'timestamp':'2025-03-30T12:10:00Z'," + properties + "}}]}");
    }

    @ParameterizedTest
    @CsvSource({"deviceTime, true, 1", "serverTime, true, 1", "deviceTime, false, 0"})
    void traccarsChargeHasTheTimeOfTheReportAndAnInvalidPositionIsNoFix(String time, boolean valid, int fixes) {
        CollectingSink sink = read(
                App.TRACCAR_SERVER,
                "{'device':{'uniqueId':'1'},'position':{'valid':" + valid + ",'latitude':50.1,'longitude':8.6,"
                        + "'fixTime':'2025-03-30T12:00:00Z','" + time + "':'2025-03-30T14:00:00Z',"
                        + "'attributes':{'batteryLevel':20}}}");
        MeasurementRecord charge = all(sink, MeasurementRecord.class).getFirst();
        assertEquals(Span.at(NOON + 2 * HOUR), charge.span());
        assertEquals(20, charge.value());
        assertEquals(fixes, sink.positions().size());
        sink.positions().forEach(fix -> assertEquals(NOON, fix.time()));
        assertEquals(List.of(), sink.rejects);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "0"})
    void aTrackerThatCallsItsPositionInvalidGivesOnlyItsCharge(String valid) {
        CollectingSink sink = read(App.OTHER, "id=a&lat=50.1&lon=8.6&timestamp=1743336000&batt=20&valid=" + valid);
        assertEquals(List.of(), sink.positions());
        assertEquals(20, all(sink, MeasurementRecord.class).getFirst().value());
    }

    @Test
    void aVisitWithoutArrivalIsAStayAtItsDeparture() {
        CollectingSink sink = overland("'action':'visit','arrival_date':null,'departure_date':'2025-03-30T12:00:00Z'");
        assertEquals(List.of(), sink.positions());
        ItemRecord stay = all(sink, ItemRecord.class).getFirst();
        assertEquals(ObservationKind.STAY, stay.kind());
        assertEquals(Span.at(NOON), stay.span());
    }

    @ParameterizedTest
    @ValueSource(strings = {"'action':'paused_location_updates'", "'type':'trip','mode':'walk'"})
    void aLogEntryAtTheLastKnownPlaceIsAStateOfTheDevice(String properties) {
        CollectingSink sink = overland(properties);
        assertEquals(List.of(), sink.positions());
        assertEquals(
                ObservationKind.DEVICE_STATE,
                all(sink, ItemRecord.class).getFirst().kind());
    }

    @Test
    void anAltitudeBesideANegativeAccuracyIsUnknown() {
        for (CollectingSink sink : List.of(
                overland("'altitude':12,'vertical_accuracy':-1"),
                read(App.OWNTRACKS, "{'_type':'location','tst':1743336000,'lat':1,'lon':2,'alt':12,'vac':-1}"),
                read(App.OTHER, "lat=1&lon=2&altitude=12&vertical_accuracy=-1"))) {
            assertTrue(Double.isNaN(sink.positions().getFirst().measurements().altitude()));
        }
        assertEquals(
                0,
                overland("'altitude':0,'vertical_accuracy':4")
                        .positions()
                        .getFirst()
                        .measurements()
                        .altitude());
    }

    @ParameterizedTest
    @ValueSource(longs = {765_028_800, 1_743_336_000})
    void overlandsTimeMayCountFrom2001OrFrom1970(long tst) {
        CollectingSink sink = read(App.OVERLAND, "{'_type':'location','lat':1,'lon':2,'tst':" + tst + "}");
        assertEquals(NOON, sink.positions().getFirst().time());
    }

    @Test
    void anUnreadableDatetimeIsRejected() {
        CollectingSink sink = read(App.PHONETRACK, "lat=1&lon=2&datetime=yesterday");
        assertEquals(List.of(), sink.records);
        assertEquals("time-invalid", sink.rejects.getFirst().reason());
    }
}
