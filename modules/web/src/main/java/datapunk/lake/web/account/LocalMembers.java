package datapunk.lake.web.account;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.AccountApi.AccountStatus;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.AuditApi;
import datapunk.lake.bus.store.audit.AuditEvent;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Token;
import datapunk.lake.web.devices.PhoneAddress;
import datapunk.lake.web.shards.KnownShards;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** What the administrator, or the coordinator, can do to the members in this lake's own database. */
public final class LocalMembers {
    static final Fault UNKNOWN =
            Fault.missing("account-unknown", "Account not found. Use an ID from GET /api/accounts.");

    private static final Logger LOG = Logger.getLogger(LocalMembers.class.getName());

    private final Bus bus;
    private final KnownShards shards;
    private final Supplier<PhoneAddress> address;
    private final DeletionVerticle deletions;

    /**
     * Members that the store keeps.
     *
     * @param address where other people find the lake
     */
    public LocalMembers(Bus bus, KnownShards shards, Supplier<PhoneAddress> address, DeletionVerticle deletions) {
        this.bus = bus;
        this.shards = shards;
        this.address = address;
        this.deletions = deletions;
    }

    /** All accounts, the administrator too. */
    Future<List<JsonObject>> list() {
        return bus.ask(AccountApi.LIST, new StoreApi.ListAccounts())
                .map(all -> all.accounts().stream().map(this::json).toList());
    }

    /** Adds a member with the next free number. */
    Future<Owner> add(String name) {
        return bus.ask(AccountApi.ADD, new AccountApi.AddMember(name))
                .map(StoreApi.Account::owner)
                .onSuccess(member -> log("account-added", member));
    }

    /** Adds a member with a number from the coordinator, unless an earlier attempt did. */
    Future<JsonObject> add(Owner member, String name) {
        return bus.ask(ShardStoreApi.CREATE_MEMBER, new ShardStoreApi.CreateMember(member, name))
                .onSuccess(_ -> log("account-added", member))
                .map(new JsonObject());
    }

    /** Runs the action with this name, which is the last segment of its route. */
    Future<JsonObject> act(String action, Owner member, JsonObject body) {
        return switch (action) {
            case "invitation" -> invite(member, new AccountRequest(body, AccountRequest.SECONDS).validity());
            case "reset" -> reset(member, new AccountRequest(body, AccountRequest.SECONDS).validity());
            case "disable" -> setDisabled(member, true);
            case "enable" -> setDisabled(member, false);
            case "contents" -> count(member);
            case "delete" -> delete(member, new AccountRequest(body, AccountRequest.NAME));
            default ->
                throw Fault.missing("route-unknown", "Unknown action. See /api/openapi.yaml.")
                        .exception();
        };
    }

    private Future<JsonObject> invite(Owner member, Duration validity) {
        String code = Token.randomCode();
        Instant expires = Instant.now().plus(validity);
        PhoneAddress lake = address.get();
        return bus.ask(
                        AccountApi.INVITE,
                        new AccountApi.InviteMember(member, Token.of(code).hex(), validity))
                .onSuccess(_ -> record(AuditAction.ACCOUNT_INVITED, member))
                .map(status -> JsonObject.of(
                        "account",
                        json(status),
                        "invitation",
                        new JsonObject()
                                .put("code", code)
                                .put("url", lake.pages() + "/#invitation=" + code)
                                .put("reach", RecordJson.toCode(lake.reach()))
                                .put(
                                        "expires",
                                        status.invitationExpires()
                                                .orElse(expires)
                                                .toString())));
    }

    private Future<JsonObject> reset(Owner member, Duration validity) {
        return bus.ask(AccountApi.RESET, new AccountApi.ResetMember(member))
                .onSuccess(_ -> record(AuditAction.ACCOUNT_RESET, member))
                .compose(_ -> invite(member, validity));
    }

    private Future<JsonObject> setDisabled(Owner member, boolean disabled) {
        return bus.ask(AccountApi.SET_DISABLED, new AccountApi.SetDisabled(member, disabled))
                .onSuccess(_ -> record(disabled ? AuditAction.ACCOUNT_DISABLED : AuditAction.ACCOUNT_ENABLED, member))
                .map(status -> JsonObject.of("account", json(status)));
    }

    private Future<JsonObject> count(Owner member) {
        return find(member)
                .compose(status -> bus.ask(PurgeApi.COUNT, new PurgeApi.ForAccount(member))
                        .compose(rows -> deletions
                                .filesOf(member)
                                .countBytes()
                                .map(bytes -> RecordJson.write(rows).put("uploadedBytes", bytes)))
                        .map(contents -> JsonObject.of("account", json(status), "contents", contents)));
    }

    /** The name guards against a wrong ID. Names never change, so it can be checked beforehand. */
    private Future<JsonObject> delete(Owner member, AccountRequest request) {
        return find(member)
                .compose(status -> {
                    request.requireName(status.account().name());
                    return bus.ask(AccountApi.DELETE, new AccountApi.DeleteMember(member));
                })
                .map(status -> {
                    log("account-deleting", member);
                    return JsonObject.of("account", json(status));
                });
    }

    private Future<AccountStatus> find(Owner member) {
        return bus.ask(AccountApi.LIST, new StoreApi.ListAccounts())
                .map(all -> all.accounts().stream()
                        .filter(status -> status.account().owner().equals(member))
                        .findFirst()
                        .orElseThrow(UNKNOWN::exception));
    }

    private JsonObject json(AccountStatus status) {
        Owner owner = status.account().owner();
        boolean isAdministrator = owner.equals(Owner.ADMINISTRATOR);
        return new JsonObject()
                .put("id", owner.shard())
                .put("name", status.account().name())
                .put("displayName", status.displayName().orElse(null))
                .put("role", isAdministrator ? "administrator" : "member")
                .put("state", RecordJson.toCode(status.state()))
                .put("created", status.created().toString())
                .put("lastUsed", status.lastUsed().map(Instant::toString).orElse(null))
                .put(
                        "invitationExpires",
                        status.invitationExpires()
                                .filter(_ -> !isAdministrator)
                                .map(Instant::toString)
                                .orElse(null))
                .put("problem", deletions.problem(owner).orElse(null))
                .put("shard", shards.current().self().orElse(null));
    }

    /** The member's own entry. The administrator's is made where the request arrives, which may be another shard. */
    private void record(AuditAction action, Owner member) {
        log(action.code(), member);
        bus.ask(AuditApi.RECORD, new AuditEvent(member, action, AuditEvent.Origin.ADMINISTRATOR));
    }

    private static void log(String change, Owner member) {
        LOG.info(() -> "event=" + change + " account=" + member.shard());
    }
}
