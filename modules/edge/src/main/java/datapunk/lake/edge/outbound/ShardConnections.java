package datapunk.lake.edge.outbound;

import datapunk.lake.bus.shards.Peers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.TrustOptions;
import java.util.Optional;

/** Opens requests to other shards. Each shard has its own pool, so one that hangs delays no other. */
public final class ShardConnections {
    private static final int CONNECT_MILLIS = 3_000;
    /** An open WebSocket, event stream or download takes one for as long as it lasts. */
    private static final int CONNECTIONS_PER_SHARD = 400;

    private static final int MAX_HEADER_BYTES = 32 * 1024;
    /** Vert.x queues 16 chunks of each response that a slow client has not read. */
    private static final int MAX_CHUNK_BYTES = 4 * 1024;

    private final HttpClient client;

    /**
     * Connections that close with the calling verticle.
     *
     * @param trust empty for the authorities that Java trusts
     */
    public ShardConnections(Vertx vertx, Optional<TrustOptions> trust) {
        var options = new HttpClientOptions()
                .setConnectTimeout(CONNECT_MILLIS)
                .setMaxHeaderSize(MAX_HEADER_BYTES)
                .setMaxChunkSize(MAX_CHUNK_BYTES);
        trust.ifPresent(options::setTrustOptions);
        client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(CONNECTIONS_PER_SHARD));
    }

    /** A request with the shard's key, which has not been sent. Redirects are not followed. */
    public Future<HttpClientRequest> open(Peers.Peer shard, HttpMethod method, String uri) {
        return client.request(new RequestOptions()
                .setAbsoluteURI(shard.url())
                .setMethod(method)
                .setURI(uri)
                .setConnectTimeout(CONNECT_MILLIS)
                .putHeader(Peers.KEY_HEADER, shard.key()));
    }

    /** Whether a response is from a lake that accepted the key. */
    public static boolean isFromShard(HttpClientResponse response) {
        return response.headers().contains(Peers.ACCEPTED_HEADER);
    }
}
