package datapunk.lake.mcp.ask;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.connections.LlmApi.LlmServer;
import datapunk.lake.bus.connections.LlmApi.Location;
import datapunk.lake.testkit.ScriptedModel;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A test of a model needs neither the bus nor the tools. {@code AskIT} covers questions. */
class AskServiceTest {
    @Test
    void aModelThatNeverFinishesRunsOutOfTimeAndFreesItsPlace() {
        var service = new AskService(null, null, Duration.ofMillis(100));
        try (var model = new ScriptedModel()) {
            var server = new LlmServer(URI.create(model.url()), "m", Location.MACHINE, 8192, "");
            for (int i = 0; i < 3; i++) {
                model.sayAndPause("Well, ", "no.");
                JsonObject outcome = service.test(server, new RequestScope())
                        .toCompletableFuture()
                        .join();
                assertEquals("llm-timeout", outcome.getString("code"));
            }
        }
    }
}
