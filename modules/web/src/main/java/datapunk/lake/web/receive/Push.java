package datapunk.lake.web.receive;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.LiveApi.Receipt;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.model.live.Reply;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** What only the push API has: a limit of records, and a verdict for each. */
final class Push {
    static final int MOST_RECORDS = 10_000;

    private static final JsonFactory JSON = new JsonFactory();

    private Push() {}

    /** @throws FaultException if a body has too many records, so that none of them is kept */
    static void requireFewEnough(byte[] body) {
        if (records(body) > MOST_RECORDS) {
            throw Fault.user(
                            "too-many-records",
                            "A request can contain at most 10,000 records. Nothing was stored. Split them across several"
                                    + " requests.")
                    .exception();
        }
    }

    private static int records(byte[] body) {
        int records = 0;
        boolean array = false;
        try (JsonParser json = JSON.createParser(body)) {
            array = json.nextToken() == JsonToken.START_ARRAY;
            while (array && json.nextToken() != JsonToken.END_ARRAY && records++ <= MOST_RECORDS) {
                json.skipChildren();
            }
        } catch (IOException e) {
            // Damage gets its verdict when the body is read.
        }
        return array ? records : lines(body);
    }

    private static int lines(byte[] body) {
        int lines = 0;
        boolean blank = true;
        for (byte b : body) {
            boolean visible = (b & 0xff) > ' ';
            lines += blank && visible ? 1 : 0;
            blank = b == '\n' || (blank && !visible);
        }
        return lines;
    }

    static Reply verdicts(Receipt receipt) {
        Map<Long, RejectedRecord> rejects = new HashMap<>();
        receipt.rejects().forEach(reject -> rejects.putIfAbsent(reject.position(), reject));
        var verdicts = new JsonArray();
        JsonObject kept = JsonObject.of("status", "kept");
        for (long index = 0; index < receipt.elements(); index++) {
            RejectedRecord reject = rejects.get(index);
            verdicts.add(
                    reject == null
                            ? kept
                            : JsonObject.of(
                                    "status",
                                    "rejected",
                                    "index",
                                    index,
                                    "reason",
                                    reject.reason(),
                                    "field",
                                    reject.field()));
        }
        JsonObject answer = JsonObject.of(
                "kept",
                receipt.elements() - rejects.size(),
                "rejected",
                rejects.size(),
                "replayed",
                receipt.replayed(),
                "verdicts",
                verdicts);
        return new Reply(200, "application/json", answer.encode());
    }
}
