package datapunk.lake.formats.live;

import datapunk.lake.formats.Sink;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import java.util.function.Function;

/** Reads a message of any protocol, which it knows by the content. Not thread-safe. */
public final class MessageReader {
    /**
     * Emits what a message states; whatever cannot be understood is rejected. The position of a record or reject is the
     * index of its element in the message, from 0.
     *
     * @param senders gives the sink for the device that an element names, or for the empty name if it names none
     */
    public Understood read(Message message, MessageSettings settings, Function<String, Sink> senders) {
        senders.apply("").reject("protocol-unknown", "", 0, "");
        return new Understood(App.OTHER, 1, false);
    }
}
