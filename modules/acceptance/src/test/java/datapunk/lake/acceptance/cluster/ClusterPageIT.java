package datapunk.lake.acceptance.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Route;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Archive;
import datapunk.lake.bus.cluster.ClusterStatus.Etcd;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.bus.cluster.ClusterStatus.Quorum;
import datapunk.lake.bus.cluster.ClusterStatus.Redis;
import datapunk.lake.bus.cluster.ClusterStatus.Slot;
import datapunk.lake.bus.cluster.ClusterStatus.State;
import datapunk.lake.bus.json.RecordJson;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Cluster page. {@code ClusterDemoIT} checks the status of a real cluster; here the test supplies one. */
@Tag("smoke")
class ClusterPageIT extends BrowserTestCase {
    private static final String API = "**/api/cluster";
    private static final ClusterStatus DEGRADED = new ClusterStatus(
            "lake",
            State.DEGRADED,
            false,
            new Quorum("quorum", 2, 2, 3, 2),
            List.of(
                    new Node(
                            "a",
                            "192.0.2.1",
                            NodeRole.UNREACHABLE,
                            "",
                            Optional.empty(),
                            Optional.empty(),
                            Etcd.DOWN,
                            Redis.DOWN),
                    new Node(
                            "b",
                            "192.0.2.2",
                            NodeRole.PRIMARY,
                            "running",
                            Optional.of(2),
                            Optional.empty(),
                            Etcd.UP,
                            Redis.PRIMARY),
                    new Node(
                            "c",
                            "192.0.2.3",
                            NodeRole.SYNC_STANDBY,
                            "running",
                            Optional.of(2),
                            Optional.of(48_000L),
                            Etcd.UP,
                            Redis.REPLICA)),
            List.of(new Slot("c", true, 48_000)),
            Optional.of(new Archive(Optional.of(42L), 1, false)),
            List.of(new Problem("host-down", "a", "Host a does not answer. <b>Start it</b>.")));

    private static void degraded(Route route) {
        route.fulfill(new Route.FulfillOptions()
                .setContentType("application/json")
                .setBody(RecordJson.write(DEGRADED).encode()));
    }

    @Test
    void aSingleMachineIsToldHowToTryACluster() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.go("#/cluster").awaitText("This lake runs on one machine");
            session.awaitText("cluster demo");
            session.awaitText("All accounts are in this lake.");
            session.awaitText("shard demo");
            session.screenshot("cluster-standalone");
            session.assertAccessible();
        }
    }

    @Test
    void aClusterFitsAPhoneAndStaysVisibleWhileTheServerFails() {
        try (BrowserSession session = open(Screen.PHONE).expecting("status of 503")) {
            session.page.route(API, ClusterPageIT::degraded);
            session.go("#/cluster").awaitText("Host a does not answer. <b>Start it</b>.");
            String hosts = session.byTestId("hosts").innerText();
            assertTrue(hosts.matches("(?s).*Unreachable.*Primary.*Synchronous standby.*48.*"), hosts);
            assertTrue(session.byTestId("quorum").innerText().contains("2 of 3, 2 needed"));
            assertTrue(session.byTestId("slots").innerText().contains("Active"));
            assertTrue(session.byTestId("archive").innerText().contains("42"));
            assertEquals(
                    0, session.number("() => (p => p.scrollWidth - p.clientWidth)(document.querySelector('.page'))"));
            session.assertAccessible();
            session.screenshot("cluster-phone");
            session.page.route(API, route -> route.fulfill(new Route.FulfillOptions().setStatus(503)));
            session.awaitText("Last updated at");
            assertTrue(session.byTestId("hosts").isVisible());
        }
    }
}
