package datapunk.lake.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.formats.ContentVisitor;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.live.MessageReader;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.model.table.DayTable;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The same records, once in a file and once in a live message. */
class BothPathsTest extends ImportTestCase {
    private static final String TOKEN = "ghp_" + "a1B2c3D4e5F6".repeat(3);

    /** Points in two towns, one that the reader rejects, one that validation rejects, a place and a measurement. */
    private static final String BODY = """
            [{"_type":"location","lat":52.52,"lon":13.405,"tst":1718447400,"acc":8,"batt":87,"SSID":"%s"},
             {"_type":"location","lat":48.137,"lon":11.575,"tst":1718467400,"alt":519,"vel":36},
             {"_type":"location","lat":48.137,"tst":1718467500},
             {"_type":"location","lat":48.137,"lon":11.575,"tst":4102444800},
             {"_type":"waypoint","desc":"Office %s","lat":52.52,"lon":13.405,"rad":50,"tst":1700000000},
             {"_type":"steps","tst":1718447520,"steps":120,"from":1718447400,"to":1718447520}]
            """.formatted(TOKEN, TOKEN);

    private final Device phone = new Device(
            OWNER,
            "a",
            Optional.empty(),
            new Device.Profile("A", true, false, false, MessageSettings.of(App.OWNTRACKS)));
    private final Message message = new Message(BODY.getBytes(UTF_8), "", Map.of(), "", App.OWNTRACKS, 1718470000000L);
    private final BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
    private final BlockingQueue<MonitorApi.Report> reports = new LinkedBlockingQueue<>();

    @BeforeEach
    void sendAndImport() throws Exception {
        bus.answer(TailApi.APPEND, append -> {
            deliveries.addAll(append.deliveries());
            return Future.succeededFuture(new TailApi.TailAppended(false, Set.of()));
        });
        bus.answer(MonitorApi.REPORT, report -> {
            reports.add(report);
            return Future.succeededFuture(Done.DONE);
        });
        module(vertx, bus, SMALL, this::readAsFile).start().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        ask(LiveApi.RECEIVE, new LiveApi.Receive(phone, message, Optional.empty()));
        importFile();
        awaitEnd();
    }

    @Test
    void yieldEqualObservationsRejectsAndLocalities() {
        Delivery live = deliveries.remove();
        Append imported = contentAppends().getFirst();
        Observations expected = imported.observations();

        assertEquals(2, expected.fixes().getFirst().fixes().size());
        assertSameRows(
                expected.fixes().getFirst().fixes(),
                live.observations().fixes().getFirst().fixes());
        assertSameRows(
                expected.measurements().getFirst().measurements(),
                live.observations().measurements().getFirst().measurements());
        assertEquals(expected.size(), live.observations().size());
        assertEquals(expected.items(), live.observations().items());
        assertTrue(expected.items().toString().contains("Office •••"), expected.items()::toString);
        assertFalse(expected.items().toString().contains(TOKEN));
        assertEquals(2, imported.localities().size());
        assertEquals(imported.localities(), live.localities());
        assertEquals(2, imported.rejects().size());
        assertEquals(
                reasons(imported.rejects()),
                reasons(live.rejected().orElseThrow().rejects()));
    }

    @Test
    void areMeasuredSeparatelyWhileTheReleasedCountersKeepIncludingLiveRecords() throws Exception {
        Map<String, Double> values = new HashMap<>();
        while (values.getOrDefault("lake_stage_batches_total days", 0.0) == 0) {
            Objects.requireNonNull(reports.poll(RealLake.GUARD_SECONDS, TimeUnit.SECONDS))
                    .metrics()
                    .forEach(m -> values.put(m.name() + " " + m.labels().getLast(), m.value()));
        }

        double records = contentAppends().getFirst().records();
        for (String stage : List.of("read", "validate", "transform", "enrich", "persist")) {
            assertEquals(records, values.get("lake_live_stage_records_total " + stage), stage);
            assertEquals((stage.equals("persist") ? 1 : 2) * records, values.get("lake_stage_records_total " + stage));
            assertEquals(1, values.get("lake_live_stage_batches_total " + stage), stage);
            assertEquals(1, values.get("lake_stage_batches_total " + stage), stage);
            assertEquals(0, values.get("lake_live_stage_queue_depth " + stage), stage);
        }
        assertEquals(1, values.get("lake_live_stage_rejects_total read"));
        assertEquals(1, values.get("lake_live_stage_rejects_total validate"));
        assertEquals(2, values.get("lake_stage_rejects_total validate"));
    }

    private static <T extends DayTable<T>> void assertSameRows(T expected, T actual) {
        assertEquals(expected.size(), actual.size());
        for (int row = 0; row < expected.size(); row++) {
            assertEquals(0, expected.compare(row, actual, row), "row " + row);
        }
    }

    private static List<String> reasons(List<RejectedRecord> rejects) {
        return rejects.stream().map(r -> r.position() + " " + r.reason()).toList();
    }

    /** Reads the message as if it were a file, and attributes its records to the phone. */
    private void readAsFile(Path path, String name, ContentVisitor visitor) {
        var info = new ContentInfo(name + "!/Records.json", "owntracks-json", 100, Optional.empty());
        Sink sink = visitor.enter(info).orElseThrow();
        new MessageReader().read(message, phone.profile().settings(), _ -> new Sink() {
            @Override
            public void record(SourceRecord record) {
                sink.record(record.restated(phone.feed(), phone.feed().name() + "/", record.position()));
            }

            @Override
            public void count(String element, long count) {}

            @Override
            public void reject(String reason, String field, long position, String fragment) {
                sink.reject(reason, field, position, fragment);
            }

            @Override
            public void partial(String why) {
                sink.partial(why);
            }
        });
        visitor.leave(info, new ContentVisitor.Outcome.Complete(100));
    }
}
