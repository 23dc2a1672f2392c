package datapunk.lake.store.live;

import datapunk.lake.bus.store.live.Device.Profile;
import datapunk.lake.bus.store.live.DeviceApi.ChangeDevice;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.util.function.Function;

/** Applies only the fields that a request changes, so that a simultaneous change of others stays. */
record ProfileChange(ChangeDevice request, Profile stored) {

    /** Returns the profile to store; faults {@code device-unknown} and {@code edit-conflict}. */
    static Profile apply(Statements statements, ChangeDevice request) throws SQLException {
        Profile stored = statements
                .query("device_profile", request.owner().shard(), request.id())
                .first(row -> new Profile(
                        row.getString("name"),
                        row.getBoolean("own"),
                        row.getBoolean("forwards"),
                        row.getBoolean("friends"),
                        DeviceRows.readSettings(new JsonObject(row.getString("settings")))))
                .orElseThrow(DeviceRows::unknown);
        request.seen().check(describe(stored), describe(request.profile()));
        return new ProfileChange(request, stored).merge();
    }

    private static JsonObject describe(Profile profile) {
        return JsonObject.of(
                "name",
                profile.name(),
                "mapping",
                DeviceRows.json(profile.settings()).getValue("mapping"));
    }

    private Profile merge() {
        return new Profile(
                choose(Profile::name),
                choose(Profile::own),
                choose(Profile::forwards),
                choose(Profile::friends),
                new MessageSettings(
                        choose(profile -> profile.settings().app()),
                        choose(profile -> profile.settings().speedUnit()),
                        choose(profile -> profile.settings().secret()),
                        choose(profile -> profile.settings().mapping())));
    }

    private <T> T choose(Function<Profile, T> field) {
        T wanted = field.apply(request.profile());
        return wanted.equals(field.apply(request.before())) ? field.apply(stored) : wanted;
    }
}
