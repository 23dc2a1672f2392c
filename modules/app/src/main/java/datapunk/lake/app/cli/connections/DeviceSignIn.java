package datapunk.lake.app.cli.connections;

import datapunk.lake.app.client.ConnectionRequests;
import datapunk.lake.app.output.Terminal;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Signs in to Microsoft with a code that the user enters in any browser. */
final class DeviceSignIn {
    private DeviceSignIn() {}

    /** Waits for the user, and returns the ticket. */
    static String run(ConnectionRequests lake, JsonObject settings, Terminal out) {
        JsonObject step = lake.send("POST", "/sign-in", settings);
        out.say("To sign in, open " + step.getString("address") + " and enter the code " + step.getString("code"));
        out.say("Waiting for the sign-in. Ctrl+C cancels it.");
        while (!step.getBoolean("done")) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(step.getInteger("interval")));
            step = lake.send("POST", "/sign-in", settings.copy().put("ticket", step.getString("ticket")));
        }
        return step.getString("ticket");
    }
}
