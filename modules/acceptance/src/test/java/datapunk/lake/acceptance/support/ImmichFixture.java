package datapunk.lake.acceptance.support;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.app.client.ImmichRequests;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A lake for all tests of a class, and a mock of Immich for each. */
public abstract class ImmichFixture {
    protected static LakeUnderTest lake;
    protected static MediaLake media;
    protected static Path folder;
    protected static ImmichRequests requests;

    protected FakeImmich immich;

    @BeforeAll
    static void start(@TempDir Path data) {
        folder = data;
        lake = LakeUnderTest.fresh(data);
        media = new MediaLake(lake);
        requests = new ImmichRequests(lake.client);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void startImmich() throws IOException {
        immich = new FakeImmich();
    }

    @AfterEach
    void disconnectingRemovesEverything() {
        requests.disconnect(true);
        assertEquals(JsonObject.of("state", "disconnected", "assets", 0), settled(requests));
        media.http().awaitHealth("immich", "up");
        immich.close();
    }

    public static JsonObject settled(ImmichRequests requests) {
        return Await.value(
                "the sync has ended",
                () -> Optional.of(requests.status())
                        .filter(status -> !Set.of("syncing", "removing").contains(status.getString("state"))));
    }

    protected long connect() {
        assertFalse(requests.connect(immich.url() + "/api/", FakeImmich.KEY)
                .encode()
                .contains(FakeImmich.KEY));
        return assets();
    }

    protected static long sync(boolean full) {
        requests.sync(full);
        return assets();
    }

    protected static long assets() {
        JsonObject status = settled(requests);
        assertEquals("synced", status.getString("state"), status::encode);
        return status.getLong("assets");
    }

    protected static JsonObject photos(int year) {
        return media.http().json("/api/photos?order=oldest&from=" + year + "-01-01&to=" + (year + 1) + "-01-01");
    }

    protected static List<String> titles(int year) {
        return column(photos(year), "photos", "title");
    }

    protected static String fileUrl(int year) {
        return "/api/media/"
                + photos(year)
                        .getJsonArray("photos")
                        .getJsonObject(0)
                        .getJsonObject("file")
                        .getString("id");
    }
}
