package datapunk.lake.web.events;

import datapunk.lake.web.response.Responses;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.WriteStream;

/** The connection to one subscriber. */
sealed interface Outlet {
    /** What is written to. */
    WriteStream<Buffer> stream();

    /** Whether one of the two ends has closed it. */
    boolean isClosed();

    /** Sends a message that has a type and an id. */
    void send(JsonObject message);

    /** Closes it because its session has ended. */
    void signOut();

    /** Server-Sent Events (HTML Standard, section 9.2). */
    record EventStream(HttpServerResponse stream) implements Outlet {
        /** Sends the head. */
        static EventStream open(HttpServerResponse response) {
            Responses.startEvents(response).write("retry: 2000\n\n");
            return new EventStream(response);
        }

        @Override
        public boolean isClosed() {
            return stream.closed() || stream.ended();
        }

        @Override
        public void send(JsonObject message) {
            if (!isClosed()) {
                stream.write("id: " + message.getValue("id") + "\nevent: " + message.getValue("type") + "\ndata: "
                        + message.encode() + "\n\n");
            }
        }

        @Override
        public void signOut() {
            stream.end();
        }
    }

    /** A WebSocket with one text frame for each message. */
    record Socket(ServerWebSocket stream) implements Outlet {
        /** Code of RFC 6455 for a connection that is no longer allowed. */
        private static final short POLICY_VIOLATION = 1008;

        @Override
        public boolean isClosed() {
            return stream.isClosed();
        }

        @Override
        public void send(JsonObject message) {
            if (!isClosed()) {
                stream.writeTextMessage(message.encode());
            }
        }

        @Override
        public void signOut() {
            stream.close(POLICY_VIOLATION, "Your session has ended. Sign in again.");
        }
    }
}
