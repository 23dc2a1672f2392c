package datapunk.lake.shards.peer;

import datapunk.lake.model.program.CommandName;
import datapunk.lake.shards.peer.ShardChecks.Check;
import datapunk.lake.shards.placement.PlacementJson;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.ShardState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** The document of {@code GET /api/shards}. */
final class ShardStatusJson {
    private ShardStatusJson() {}

    static JsonObject of(ShardState state, List<Check> checks) {
        ShardList list = state.list();
        String role = list.isCoordinator() ? "coordinator" : "shard";
        return new JsonObject()
                .put("role", list.isSharded() ? role : "standalone")
                .put("name", list.isSharded() ? list.self() : null)
                .put(
                        "shards",
                        new JsonArray(checks.stream()
                                .map(check -> describe(list, check))
                                .toList()))
                .put("strategy", state.strategy().map(PlacementJson::describe).orElse(null));
    }

    private static JsonObject describe(ShardList list, Check check) {
        Optional<ShardFacts> facts = check.facts();
        return new JsonObject()
                .put("name", check.shard().name())
                .put("url", check.shard().url())
                .put("coordinator", check.shard().equals(list.shards().getFirst()))
                .put("status", facts.map(ShardFacts::status).orElse("unreachable"))
                .put(
                        "problem",
                        findProblem(list, check)
                                .or(() -> facts.map(ShardFacts::unhealthyParts)
                                        .filter(parts -> !parts.isEmpty())
                                        .map(parts -> "Not healthy: " + parts + ". See that shard's Status page."))
                                .orElse(null))
                .put("version", facts.map(ShardFacts::version).orElse(null))
                .put("schema", facts.map(found -> found.store().schema()).orElse(null))
                .put("accounts", facts.map(found -> found.store().members()).orElse(null))
                .put("bytes", facts.map(found -> found.store().bytes()).orElse(null));
    }

    /** Why this lake cannot work with a shard. */
    static Optional<String> findProblem(ShardList list, Check check) {
        if (check.facts().isEmpty()) {
            return Optional.of(check.problem());
        }
        return check.facts()
                .filter(facts ->
                        list.isCoordinator() && facts.listVersion() > list.version() && !list.isSelf(check.shard()))
                .map(_ ->
                        "The shard " + check.shard().name() + " has a newer list of shards than the coordinator. Repeat"
                                + " the last changes, such as: " + CommandName.with("shard add"));
    }
}
