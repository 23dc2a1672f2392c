package datapunk.lake.shards.directory;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.shard.ShardStoreApi.DirectoryEntry;
import io.vertx.core.AsyncResult;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Combines the shards' lists of members with what only the directory knows. */
final class MemberListing {
    private static final String PROBLEM = "problem";

    private final Map<Integer, DirectoryEntry> entries = new HashMap<>();
    private final List<JsonObject> accounts = new ArrayList<>();

    MemberListing(List<DirectoryEntry> directory) {
        directory.forEach(entry -> entries.put(entry.account(), entry));
    }

    /**
     * Adds a shard's answer.
     *
     * @param local whether the caller lists the accounts that exist there itself
     */
    void add(String shard, boolean local, AsyncResult<List<JsonObject>> answer) {
        Set<Integer> held = new HashSet<>();
        for (JsonObject account : answer.otherwise(List.of()).result()) {
            held.add(account.getInteger("id"));
            DirectoryEntry entry = entries.get(account.getInteger("id"));
            if (entry != null && !entry.shard().equals(shard)) {
                account.put(
                        PROBLEM,
                        "An account on " + entry.shard() + " has the same ID. Manage this one on " + shard
                                + " itself.");
            }
            if (!local) {
                accounts.add(account);
            }
        }
        for (DirectoryEntry entry : entries.values()) {
            if (!entry.shard().equals(shard) || held.contains(entry.account())) {
                continue;
            }
            if (entry.pending()) {
                accounts.add(describe(
                        entry,
                        "pending",
                        "The account has not been created on " + shard
                                + " yet. Add it again, or create an invitation."));
            } else if (answer.cause() instanceof FaultException failure && !local) {
                accounts.add(describe(entry, "unreachable", failure.fault().detail()));
            }
        }
    }

    List<JsonObject> accounts() {
        return accounts;
    }

    private static JsonObject describe(DirectoryEntry entry, String state, String problem) {
        return JsonObject.of("id", entry.account(), "name", entry.name(), "role", "member", "state", state)
                .put("created", entry.created().toString())
                .putNull("lastUsed")
                .putNull("invitationExpires")
                .put(PROBLEM, problem)
                .put("shard", entry.shard());
    }
}
