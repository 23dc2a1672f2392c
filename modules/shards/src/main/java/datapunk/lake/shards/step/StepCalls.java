package datapunk.lake.shards.step;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.shard.MoveStoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * Both ends of the coordinator's call of a step. The response has a line of JSON for each second, with the progress,
 * and a last one with the result or fault. So a step can take hours, and ends when the coordinator stops listening.
 */
public record StepCalls(PeerClient client, LocalSteps local) {
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final String COPIED = "copied";
    private static final String RESULT = "result";

    /**
     * A step for an account.
     *
     * @param body its epoch, the other shard, and whatever else it needs
     */
    public record Request(StepName step, int account, JsonObject body) {}

    /**
     * Runs a step on a shard, which may be this lake. Blocks.
     *
     * @param report receives the bytes copied every second, and cancels the step by failing
     */
    public JsonObject call(ShardList list, Shard shard, Request request, LongConsumer report) {
        if (list.isSelf(shard)) {
            return local.run(request.step(), new Owner(request.account()), request.body(), report);
        }
        String path = "/moves/" + request.account() + "/" + request.step().code();
        try (var lines = new BufferedReader(new InputStreamReader(
                client.stream(shard, HttpMethod.POST, path, request.body(), PATIENCE)
                        .await(),
                StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                var json = new JsonObject(line);
                if (!json.containsKey(COPIED)) {
                    lines.transferTo(Writer.nullWriter()); // keeps the connection usable
                    return readResult(shard, json);
                }
                report.accept(json.getLong(COPIED));
            }
            throw interrupted(shard);
        } catch (IOException | DecodeException _) {
            throw interrupted(shard);
        }
    }

    private static JsonObject readResult(Shard shard, JsonObject last) {
        if (last.containsKey(RESULT)) {
            return last.getJsonObject(RESULT);
        }
        throw new Fault(
                        Fault.Category.valueOf(last.getString("category")),
                        last.getString("code"),
                        "On " + shard.name() + ": " + last.getString("detail"))
                .exception();
    }

    private static FaultException interrupted(Shard shard) {
        return Fault.outside(ShardsApi.UNREACHABLE, "The connection to the shard " + shard.name() + " was interrupted.")
                .exception();
    }

    /** See {@link ShardsApi#RUN_STEP}. Blocks. */
    public void respond(ShardsApi.RunStep asked) {
        StepName step = StepName.parse(asked.step());
        JsonObject last;
        try {
            last = JsonObject.of(
                    RESULT,
                    local.run(
                            step,
                            asked.account(),
                            new JsonObject(asked.body()),
                            bytes -> writeLine(asked.response(), JsonObject.of(COPIED, bytes))));
        } catch (FaultException e) {
            Fault fault = e.fault();
            last = JsonObject.of("category", fault.category().name(), "code", fault.code(), "detail", fault.detail());
        }
        writeLine(asked.response(), last);
    }

    private static void writeLine(OutputStream response, JsonObject line) {
        try {
            response.write((line.encode() + "\n").getBytes(StandardCharsets.UTF_8));
            response.flush();
        } catch (IOException _) {
            throw MoveStoreApi.TAKEN.exception();
        }
    }
}
