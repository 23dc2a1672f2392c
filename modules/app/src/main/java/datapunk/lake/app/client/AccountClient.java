package datapunk.lake.app.client;

import datapunk.lake.model.account.AccountName;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Requests about the accounts of a lake. Members are given by name or ID. */
public final class AccountClient {
    private static final String PATH = "/api/accounts";

    private final LakeClient lake;

    /** Sends its requests with this client. */
    public AccountClient(LakeClient lake) {
        this.lake = lake;
    }

    /** All accounts. */
    public JsonObject list() {
        return lake.send("GET", PATH, null);
    }

    /** Adds a member, and returns the account and its invitation. */
    public JsonObject add(String name, Duration validity) {
        return add(name, validity, Optional.empty());
    }

    /** The same with a home, which has a {@code country}, or {@code lat} and {@code lon}. */
    public JsonObject add(String name, Duration validity, Optional<JsonObject> home) {
        JsonObject member = JsonObject.of("name", name, "seconds", validity.toSeconds());
        home.ifPresent(place -> member.put("home", place));
        return lake.send("POST", PATH, member);
    }

    /** Accepts a new member's invitation in the member's place, and returns the access token. */
    public String acceptInvitation(String code) {
        return lake.send("POST", "/api/session", JsonObject.of("token", code)).getString("token");
    }

    /** Sets the selected account's display name, or removes it if it is empty. */
    public JsonObject setDisplayName(String name) {
        return lake.send("PUT", "/api/display-name", JsonObject.of("displayName", name));
    }

    /** The name of the selected account, and when its password was set. */
    public JsonObject describePassword() {
        return lake.send("GET", "/api/password", null);
    }

    /** Sets the selected account's password, and describes it. */
    public JsonObject setPassword(String password) {
        return lake.send("PUT", "/api/password", JsonObject.of("password", password));
    }

    /** Removes the selected account's password, and describes it. */
    public JsonObject removePassword() {
        return lake.send("POST", "/api/password/delete", new JsonObject());
    }

    /** Returns whether the selected account has a second factor. */
    public JsonObject describeSecondFactor() {
        return lake.send("GET", "/api/second-factor", null);
    }

    /** Removes the selected account's second factor, and describes it. */
    public JsonObject resetSecondFactor() {
        return lake.send("POST", "/api/second-factor/reset", null);
    }

    /** Sets whether members must have a second factor, and describes the administrator's. */
    public JsonObject requireSecondFactor(boolean required) {
        return lake.send("PUT", "/api/second-factor/requirement", JsonObject.of("required", required));
    }

    /** Returns the account and a new invitation. */
    public JsonObject invite(String member, Duration validity) {
        return lake.send("POST", path(member) + "/invitation", JsonObject.of("seconds", validity.toSeconds()));
    }

    /** Revokes a member's access, and returns the account and a new invitation. */
    public JsonObject reset(String member, Duration validity) {
        return lake.send("POST", path(member) + "/reset", JsonObject.of("seconds", validity.toSeconds()));
    }

    /** Disables or enables a member, and returns the account. */
    public JsonObject setDisabled(String member, boolean disabled) {
        return lake.send("POST", path(member) + (disabled ? "/disable" : "/enable"), null);
    }

    /** Returns the account and the numbers of things that it has stored. */
    public JsonObject countContents(String member) {
        return lake.send("GET", path(member) + "/contents", null);
    }

    /** Begins to delete a member, and returns the account. The name must be that of the account with this ID. */
    public JsonObject delete(int id, String name) {
        return lake.send("POST", PATH + "/" + id + "/delete", JsonObject.of("name", name));
    }

    /** The account with this ID, unless there is none any more. */
    public Optional<JsonObject> find(int id) {
        return EditClient.objects(list().getJsonArray("accounts"))
                .filter(account -> account.getInteger("id") == id)
                .findFirst();
    }

    private String path(String member) {
        return PATH + "/" + resolveId(member);
    }

    /** The ID of the account with this name or ID. */
    public int resolveId(String member) {
        List<JsonObject> accounts =
                EditClient.objects(list().getJsonArray("accounts")).toList();
        return AccountName.find(member, accounts, one -> one.getInteger("id"), one -> one.getString("name"))
                .map(account -> account.getInteger("id"))
                .orElseThrow(() -> new LakeClientException(
                        "No account has the name or ID \"" + member + "\". List accounts with: "
                                + CommandName.with("accounts"),
                        false));
    }
}
