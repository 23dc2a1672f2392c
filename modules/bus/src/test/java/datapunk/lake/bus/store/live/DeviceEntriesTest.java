package datapunk.lake.bus.store.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeviceEntriesTest {
    @Test
    void writesOnlyChangesAndOnlyAFewOfThem() {
        Vertx vertx = Vertx.vertx();
        try {
            Bus bus = Bus.of(vertx);
            var writes = new AtomicInteger();
            bus.answer(DeviceApi.SET_ENTRY, _ -> {
                writes.incrementAndGet();
                return Future.succeededFuture(Done.DONE);
            });
            var entries = new DeviceEntries(bus);
            var stored = new Device.Entry("eu", false);
            var profile = new Device.Profile("Phone", true, false, false, MessageSettings.of(App.OTHER));
            var phone = new Device(Owner.ADMINISTRATOR, "phone", Optional.empty(), profile, Optional.of(stored));

            entries.record(phone, stored).await();
            assertEquals(0, writes.get());
            for (int i = 0; i < 20; i++) {
                assertEquals(
                        i < 4,
                        entries.record(phone, new Device.Entry("us", false)).await());
            }
            assertEquals(4, writes.get());
        } finally {
            vertx.close().await();
        }
    }
}
