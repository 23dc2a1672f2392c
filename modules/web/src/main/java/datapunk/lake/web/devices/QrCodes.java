package datapunk.lake.web.devices;

import io.nayuki.qrcodegen.QrCode;
import io.vertx.core.json.JsonArray;

/** Encodes QR codes for the page and the terminal to draw. */
public final class QrCodes {
    private QrCodes() {}

    /** The rows of a code, with 1 for a dark module and 0 for a light one. */
    public static JsonArray encodeRows(String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.LOW);
        var rows = new JsonArray();
        for (int y = 0; y < code.size; y++) {
            var row = new StringBuilder();
            for (int x = 0; x < code.size; x++) {
                row.append(code.getModule(x, y) ? '1' : '0');
            }
            rows.add(row.toString());
        }
        return rows;
    }
}
