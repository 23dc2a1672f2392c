package datapunk.lake.store.query;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.util.HexFormat;

/** Answers which devices stated fixes. */
final class DevicesAnswer {
    private DevicesAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Devices question) {
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("devices");
            for (Row row : snapshot.rows("devices")) {
                out.writeStartObject();
                out.writeStringField("id", HexFormat.of().toHexDigits(row.getLong(0)));
                out.writeStringField("label", row.getString(1));
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }
}
