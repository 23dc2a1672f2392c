package datapunk.lake.web.response;

import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ResponseStreamVerticleTest {
    /** A response just after Vert.x has cancelled its queued writes, and before it is marked as closed. */
    private static HttpServerResponse closingResponse() {
        return (HttpServerResponse) Proxy.newProxyInstance(
                HttpServerResponse.class.getClassLoader(),
                new Class<?>[] {HttpServerResponse.class},
                (_, method, _) -> switch (method.getName()) {
                    case "headWritten" -> true;
                    case "closed" -> false;
                    case "write", "end" -> Future.failedFuture(VertxException.noStackTrace("Connection was closed"));
                    case "headers" -> MultiMap.caseInsensitiveMultiMap();
                    default -> throw new AssertionError(method);
                });
    }

    private static ResponseStream open(Vertx vertx, Future<?> check) {
        return new ResponseStream(vertx.getOrCreateContext(), closingResponse(), _ -> {}, () -> check);
    }

    @Test
    void aFailedWriteMeansThatTheClientHasGone(Vertx vertx) throws IOException {
        ResponseStream stream = open(vertx, Future.succeededFuture());
        stream.sendChunk();
        assertThrows(ClosedChannelException.class, stream::sendChunk);
        assertThrows(
                ClosedChannelException.class,
                () -> open(vertx, Future.succeededFuture()).end(() -> {}));
    }

    @Test
    void aFailedCheckIsNotBlamedOnTheClient(Vertx vertx) {
        FaultException refusal =
                Fault.user("token-unknown", "You were signed out.").exception();
        assertThrows(
                FaultException.class,
                () -> open(vertx, Future.failedFuture(refusal)).end(() -> {}));
        assertThrows(
                IllegalStateException.class,
                () -> open(vertx, Future.failedFuture("bug")).end(() -> {}));
    }
}
