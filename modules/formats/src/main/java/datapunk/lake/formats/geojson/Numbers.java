package datapunk.lake.formats.geojson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.DecimalNumbers;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** A number for each position of a line, or NaN where there is none. */
final class Numbers {
    private double[] values = new double[64];
    private int size;

    /** Adds all values of an array that has begun, at any depth. @param times present if they are times since 1970 in ms */
    void read(JsonParser json, Optional<ZonelessTimes> times) throws IOException {
        int depth = 1;
        while (depth > 0) {
            JsonToken token = json.nextToken();
            if (token == JsonToken.START_ARRAY) {
                depth++;
            } else if (token == JsonToken.END_ARRAY) {
                depth--;
            } else {
                add(token.isScalarValue() ? parse(json.getText(), times) : Double.NaN);
                json.skipChildren();
            }
        }
    }

    private static double parse(String text, Optional<ZonelessTimes> times) {
        return times.isPresent()
                ? ParsedTimestamp.parse(text)
                        .map(t -> (double) (t.assumedUtc() ? times.get().utc(t.millis()) : t.millis()))
                        .orElse(Double.NaN)
                : DecimalNumbers.parse(text);
    }

    private void add(double value) {
        if (size == Geometry.MOST_POSITIONS) {
            return;
        }
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size);
        }
        values[size++] = value;
    }

    int size() {
        return size;
    }

    double get(int i) {
        return values[i];
    }
}
