package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.connections.SecondFactorApi;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.web.RoutesTest.Route;
import datapunk.lake.web.WebRig.Reply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The router enforces the {@code x-access} value of every operation in the OpenAPI document. */
class AccessVerticleTest {
    private static final Set<String> VALUES =
            Set.of("public", "visitor", "device", "key", "member", "owner", "local", "shard");
    private static final Map<String, String> MEMBER =
            Map.of("Authorization", "Bearer " + WebRig.TOKEN, "Content-Type", "application/json");
    private static final Buffer FOLDER = Buffer.buffer("{\"paths\": [\"/photos\"]}");
    private static final Buffer EMPTY = Buffer.buffer("{}");

    @TempDir
    Path folder;

    private static List<Route> marked(String... values) {
        List<Route> routes = RoutesTest.routes().stream()
                .filter(route -> List.of(values).contains(route.access()))
                .toList();
        assertTrue(routes.size() >= 2);
        return routes;
    }

    private static String refusal(Reply reply) {
        return reply.status() == 403 ? reply.json().getString("code") : "";
    }

    @Test
    void everyOperationSaysWhoMayCallIt() {
        assertEquals(
                List.of(),
                RoutesTest.routes().stream()
                        .filter(route -> !VALUES.contains(route.access()))
                        .toList());
    }

    @Test
    void aMemberIsRefusedTheOperationsOfTheAdministrator() {
        try (var rig = new WebRig(folder, false, 1000)) {
            for (Route route : marked("owner")) {
                assertEquals(
                        "owner-needed",
                        refusal(rig.send(route.method(), route.filledIn(), MEMBER, EMPTY)),
                        route.toString());
                assertEquals("", refusal(rig.local(route.method(), route.filledIn(), EMPTY)), route.toString());
            }
        }
    }

    @Test
    void aMemberIsRefusedTheOperationsThatNeedTheLocalKey() {
        try (var rig = new WebRig(folder, false, 1000)) {
            rig.bus.answer(ShardsApi.CREATE_KEY, _ -> Future.succeededFuture(new ShardsApi.Document("{}")));
            var status = Future.succeededFuture(new SecondFactorApi.FactorStatus(Optional.empty(), 0, false, false));
            rig.bus.answer(SecondFactorApi.RESET, _ -> status);
            rig.bus.answer(SecondFactorApi.STATUS, _ -> status);
            for (Route route : marked("local")) {
                assertEquals(
                        "local-key-needed",
                        refusal(rig.send(route.method(), route.filledIn(), MEMBER, FOLDER)),
                        route.toString());
                assertEquals(
                        200, rig.local(route.method(), route.filledIn(), FOLDER).status(), route.toString());
            }
        }
    }

    @Test
    void noAccountCanCallTheOperationsOfShards() {
        try (var rig = new WebRig(folder, false, 1000)) {
            for (Route route : marked("shard")) {
                Map<String, String> asShard = Map.of(Peers.KEY_HEADER, WebRig.TOKEN);
                for (Reply reply : List.of(
                        rig.send(route.method(), route.filledIn(), MEMBER, EMPTY),
                        rig.send(route.method(), route.filledIn(), asShard, EMPTY),
                        rig.local(route.method(), route.filledIn(), EMPTY))) {
                    assertEquals(401, reply.status(), route.toString());
                    assertEquals("shard-key-unknown", reply.json().getString("code"), route.toString());
                }
            }
        }
    }

    @Test
    void anOpenLakeCannotHaveMembers() {
        try (var rig = new WebRig(folder, true, 1000)) {
            Reply reply = rig.local(HttpMethod.POST, "/api/accounts", Buffer.buffer("{\"name\": \"Anna\"}"));
            assertEquals(409, reply.status());
            assertEquals("lake-open", reply.json().getString("code"));

            rig.accountsReachable = Future.failedFuture(AccountApi.DISABLED.exception());
            assertEquals("account-disabled", rig.get("/api/session").json().getString("code"));
        }
    }

    @Test
    void anOpenLakeRequiresSignInOnceAnotherProcessHasAddedAMember() {
        try (var rig = new WebRig(folder, true, 1000)) {
            assertEquals(
                    200,
                    rig.send(HttpMethod.GET, "/api/session", Map.of(), EMPTY).status());
            var accounts = new StoreApi.Accounts(
                    List.of(new Account(WebConfig.OWNER, "owner"), new Account(WebRig.ANNA, "anna")));
            rig.bus.answer(StoreApi.LIST_ACCOUNTS, _ -> Future.succeededFuture(accounts));
            WebRig.awaitTrue(() ->
                    rig.send(HttpMethod.GET, "/api/session", Map.of(), EMPTY).status() == 401);
            assertEquals(false, rig.get("/api/session").json().getBoolean("open"));
        }
    }

    @Test
    void aMemberIsAdmittedToAllOtherOperations() {
        try (var rig = new WebRig(folder, false, 1000)) {
            for (Route route : marked("member", "key")) {
                // Without parameters, a subscription would stay open.
                String uri = route.filledIn() + (route.path().equals("/api/events") ? "?type=unknown" : "");
                Reply reply = rig.send(route.method(), uri, MEMBER, EMPTY);
                assertTrue(reply.status() != 401 && reply.status() != 403, route + " gave " + reply.status());
            }
        }
    }
}
