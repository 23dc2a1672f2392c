package datapunk.lake.bus.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorTextTest {
    /** The messages are those of PostgreSQL, the JDK and Jackson. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            ERROR: invalid input syntax for type integer: "Dear "Ann", hello" (22P02) | ERROR: invalid input syntax for type integer: …
            duplicate key value violates unique constraint "item_pkey"                | duplicate key value violates unique constraint "item_pkey"
            null value in column "at" of relation "item" violates                     | null value in column "at" of relation "item" violates
            For input string: "my diary"                                              | For input string: …
            Unrecognized token 'divorce': was expecting (JSON String)                 | Unrecognized token …
            Text 'born in May' could not be parsed at index 0                         | Text …
            Illegal character in query at index 20: http://u:pw@host:80/in/k?q=a      | Illegal character in query at index 20: http://host:80
            Points of LinearRing do not form a closed linestring (13.4050, -52.5200)  | Points of LinearRing do not form a closed linestring (…, -…)
            unknown key k3JwLq0xZp8vN2mB7cYt1sRe                                      | unknown key …
            Connection refused: /127.0.0.1:5432, 192.168.100.200, can't connect       | Connection refused: /127.0.0.1:5432, 192.168.100.200, can't connect
            import 0198f1c2-7a11-4c3e-9d55-0123456789ab at 12:00:01.123               | import 0198f1c2-7a11-4c3e-9d55-0123456789ab at 12:00:01.123
            """)
    void userDataIsRemovedAndTheRestStays(String message, String logged) {
        assertEquals(logged, ErrorText.of(message));
    }

    @Test
    void onlyTheFirstLineStays() {
        assertEquals(
                "java.lang.Exception: ERROR: failed",
                ErrorText.of(new Exception("ERROR: failed\n  Detail: Failing row contains (x)")));
    }
}
