package datapunk.lake.web.live;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One open page. When it reads too slowly, progress is dropped and changes are merged and sent later. The end of an
 * import is always sent. For one event loop.
 */
final class Viewer {
    /** Code of RFC 6455 for a connection that is no longer allowed. */
    private static final short POLICY_VIOLATION = 1008;

    private static final short GOING_AWAY = 1001;

    private final ServerWebSocket socket;
    private final Owner owner;
    private final Supplier<Future<Boolean>> signedIn;
    private Optional<String> pendingChange = Optional.empty();
    private Period pendingDays = new Period(0, 0);
    private boolean pongReceived = true;

    /** @param signedIn tells whether the session of this page still lasts */
    Viewer(ServerWebSocket socket, Owner owner, Supplier<Future<Boolean>> signedIn) {
        this.socket = socket;
        this.owner = owner;
        this.signedIn = signedIn;
        socket.setWriteQueueMaxSize(256 * 1024);
        socket.pongHandler(pong -> pongReceived = true);
        socket.textMessageHandler(this::onMessage);
        socket.drainHandler(drained -> sendPendingChange());
        socket.exceptionHandler(broken -> socket.close());
    }

    boolean belongsTo(Owner other) {
        return owner.equals(other);
    }

    void send(String frame) {
        if (!socket.isClosed()) {
            socket.writeTextMessage(frame);
        }
    }

    void sendUnlessBusy(String frame) {
        if (!socket.isClosed() && !socket.writeQueueFull()) {
            socket.writeTextMessage(frame);
        }
    }

    void changed(Change change) {
        Period days = change.extent();
        pendingDays = pendingChange.isEmpty() ? days : joined(pendingDays, days);
        pendingChange = Optional.of(Frames.changed(change.generation(), pendingDays));
        if (!socket.writeQueueFull()) {
            sendPendingChange();
        }
    }

    private void sendPendingChange() {
        pendingChange.ifPresent(this::send);
        pendingChange = Optional.empty();
    }

    static Period joined(Period a, Period b) {
        if (a.from() >= a.to()) {
            return b;
        }
        if (b.from() >= b.to()) {
            return a;
        }
        return new Period(Math.min(a.from(), b.from()), Math.max(a.to(), b.to()));
    }

    /** Sends a ping; closes the connection when the last one was not answered. */
    void ping() {
        if (!pongReceived) {
            socket.close();
            return;
        }
        pongReceived = false;
        socket.writePing(Buffer.buffer("lake"));
    }

    void closeIfSignedOut() {
        signedIn.get().onSuccess(still -> {
            if (!still) {
                socket.close(POLICY_VIOLATION, "Your session has ended. Sign in again.");
            }
        });
    }

    void closeAsMoved() {
        socket.close(GOING_AWAY, "Your account has moved. Connect again.");
    }

    private void onMessage(String text) {
        try {
            if ("ping".equals(new JsonObject(text).getValue("type"))) {
                sendUnlessBusy(Frames.PONG);
            }
        } catch (DecodeException e) {
            socket.close((short) 1003, "Send JSON objects such as {\"type\":\"ping\"}.");
        }
    }
}
