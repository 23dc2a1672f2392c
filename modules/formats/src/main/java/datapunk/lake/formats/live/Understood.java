package datapunk.lake.formats.live;

import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Reply;

/** What a message turned out to be. @param elements number of its records as the sender counts them */
public record Understood(App protocol, int elements, boolean encrypted) {
    /** What the app has to be told. */
    public Reply reply() {
        return new Reply(200, "text/plain", "");
    }
}
