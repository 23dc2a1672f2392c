package datapunk.lake.app.release;

import com.github.luben.zstd.Zstd;
import datapunk.lake.embedding.EmbeddingModels;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Uses each native library of the jar, and prints the results on one line. */
final class NativeProbe {
    static final String TEXT = "The train to Prague leaves at noon.";

    private NativeProbe() {}

    static void main() throws SQLException {
        var result = new JsonObject().put("architecture", System.getProperty("os.arch"));
        byte[] bytes = TEXT.getBytes(StandardCharsets.UTF_8);
        result.put("zstd", new String(Zstd.decompress(Zstd.compress(bytes), bytes.length), StandardCharsets.UTF_8));
        try (var connection = DriverManager.getConnection("jdbc:sqlite::memory:");
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select 6 * 7")) {
            result.put("sqlite", rows.next() ? rows.getInt(1) : 0);
        }
        // The jar has Netty's native transport only for x86-64, so Java's own must take over.
        Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
        try {
            result.put(
                    "port",
                    vertx.createNetServer()
                            .connectHandler(_ -> {})
                            .listen(0, "127.0.0.1")
                            .await()
                            .actualPort());
        } finally {
            vertx.close().await();
        }
        System.out.println(result.put("vector", embed(Path.of("/tmp"))).encode());
    }

    static JsonArray embed(Path data) {
        var vector = new JsonArray();
        try (var model = EmbeddingModels.open(data, "")) {
            for (float value : model.embedQuery(TEXT)) {
                vector.add(value);
            }
        }
        return vector;
    }
}
