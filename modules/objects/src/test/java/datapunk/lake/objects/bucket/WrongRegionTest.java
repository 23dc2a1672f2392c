package datapunk.lake.objects.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.objects.StoreException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that answers 400 without the header {@code x-amz-bucket-region}, as Garage does for another region. */
class WrongRegionTest {
    @ParameterizedTest
    @CsvSource({
        "AuthorizationHeaderMalformed, region us-east-1. Set lake.s3.region",
        "'', region us-east-1. Set lake.s3.region",
        "ExpiredToken, rejected the credentials"
    })
    void theSettingToChangeIsNamed(String code, String advice) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> refuse(exchange, code));
        server.start();
        try {
            var access = new BucketAccess(
                    Optional.of(
                            URI.create("http://127.0.0.1:" + server.getAddress().getPort())),
                    Optional.empty(),
                    new BucketAccess.Keys("id", "hush", Optional.empty()),
                    Optional.empty());
            var client = new BucketClient(Provider.S3, access);
            BucketUrl url = BucketUrl.parse("s3://bucket/a");
            for (Executable request :
                    List.<Executable>of(() -> client.find(url), () -> client.list(url), () -> client.delete(url))) {
                StoreException failure = assertThrows(StoreException.class, request);
                assertEquals(StoreException.Kind.REFUSED, failure.kind());
                assertTrue(String.valueOf(failure.getMessage()).contains(advice), failure::toString);
            }
        } finally {
            server.stop(0);
        }
    }

    private static void refuse(HttpExchange exchange, String code) throws IOException {
        try (exchange) {
            if (code.isEmpty() || exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(400, -1);
                return;
            }
            byte[] body = ("<Error><Code>" + code + "</Code></Error>").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(400, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
