package datapunk.lake.web.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.live.Webhook;
import datapunk.lake.edge.outbound.OutboundAddresses;
import datapunk.lake.edge.outbound.Poster;
import datapunk.lake.edge.outbound.Signature;
import datapunk.lake.model.Owner;
import datapunk.lake.web.WebRig;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is posted and where, against a real server. */
class WebhookClientVerticleTest {
    private static final Owner OWNER = new Owner(1);

    @Test
    void theSignatureIsThatOfTheStandard() {
        // printf 'event_1.1700000000.{"a":"ä"}' | openssl dgst -sha256 -hmac secret -binary | base64
        assertEquals(
                "v1,FOO8z3llPMmGTuZuawl0R5w4TdNRGVTyieitpF4spo4=",
                Signature.of("whsec_c2VjcmV0", "event_1", 1_700_000_000, "{\"a\":\"ä\"}"));
    }

    @ParameterizedTest
    @CsvSource({
        "93.184.216.34,true,true",
        "2a00:1450::1,true,true",
        "192.168.1.5,true,false",
        "127.0.0.1,true,false",
        "::ffff:10.0.0.1,true,false",
        "64:ff9b::a00:1,true,false",
        "fd12::1,true,false",
        "169.254.169.254,false,false",
        "fd00:ec2::254,false,false",
        "0.0.0.0,false,false"
    })
    void onlyTheOwnerReachesTheOwnNetworkAndNobodyTheMetadataOfACloud(String address, boolean owner, boolean others) {
        assertEquals(owner, OutboundAddresses.allows(InetAddress.ofLiteral(address), true));
        assertEquals(others, OutboundAddresses.allows(InetAddress.ofLiteral(address), false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "example.org", "file:///etc/passwd", "http://", "http://a:99999", "http://a/\r\nb: c"})
    void whatIsNoAddressOfTheWebIsRefused(String url) {
        assertThrows(FaultException.class, () -> Targets.url(url));
    }

    @ParameterizedTest
    @CsvSource({"0,0,1", "3,0,8", "64,0,300", "0,120,120", "0,999999,3600"})
    void restsDoubleUpToFiveMinutesUnlessTheReceiverAsksForMore(int failures, long asked, long seconds) {
        assertEquals(
                seconds, WebhookTurn.rest(failures, Duration.ofSeconds(asked)).toSeconds());
    }

    @Test
    void eachWayToFailIsNamedAndNoRedirectIsFollowed() throws IOException {
        Vertx vertx = Vertx.vertx();
        try (var notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            List<String> seen = new CopyOnWriteArrayList<>();
            int port = WebRig.await(vertx.createHttpServer()
                            .requestHandler(request -> {
                                seen.add(request.uri() + " " + request.getHeader("Authorization"));
                                request.response()
                                        .setStatusCode(Integer.parseInt(request.getParam("s")))
                                        .putHeader("Location", "/?s=200")
                                        .putHeader("Retry-After", "7")
                                        .end();
                            })
                            .listen(0, "127.0.0.1"))
                    .actualPort();
            var client = new WebhookClient(vertx, OWNER);
            String at = "localhost:" + port + "?s=";

            assertEquals("delivered 204 7", post(client, OWNER, "http://a:b%40@" + at + 204));
            assertEquals("redirected 303 7", post(client, OWNER, "http://" + at + 303));
            assertEquals("refused 429 7", post(client, OWNER, "http://" + at + 429));
            assertEquals("address-forbidden 0 0", post(client, new Owner(2), "http://" + at + 200));
            assertEquals("unreachable 0 0", post(client, OWNER, "http://127.0.0.1:" + notListening.getLocalPort()));
            assertEquals(List.of("/?s=204 Basic YTpiQA==", "/?s=303 null", "/?s=429 null"), seen);
        } finally {
            WebRig.await(vertx.close());
        }
    }

    private static String post(WebhookClient client, Owner owner, String url) {
        var hook = new Webhook(
                owner, UUID.randomUUID(), Targets.url(url), Signature.newSecret(), FilterParser.of(new JsonObject()));
        Poster.Posted posted = WebRig.await(client.post(hook, "1", new JsonObject()));
        return posted.result().outcome() + " " + posted.result().status() + " "
                + posted.retryAfter().toSeconds();
    }
}
