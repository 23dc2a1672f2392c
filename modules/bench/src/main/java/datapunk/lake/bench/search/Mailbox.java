package datapunk.lake.bench.search;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.james.mime4j.MimeException;
import org.apache.james.mime4j.codec.DecodeMonitor;
import org.apache.james.mime4j.codec.DecoderUtil;
import org.apache.james.mime4j.stream.EntityState;
import org.apache.james.mime4j.stream.MimeConfig;
import org.apache.james.mime4j.stream.MimeTokenStream;

/** Reads the plain-text UTF-8 emails of a test collection, independently of the lake's reader. */
final class Mailbox {
    private Mailbox() {}

    static List<TestCollection.Document> read(Path file) throws IOException {
        List<TestCollection.Document> documents = new ArrayList<>();
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        for (String email : content.split("(?md)^From .*\n", -1)) {
            if (email.isBlank()) {
                continue;
            }
            try {
                documents.add(parse(email.getBytes(StandardCharsets.ISO_8859_1)));
            } catch (MimeException | DateTimeParseException e) {
                throw new IOException(
                        "email " + (documents.size() + 1) + " of " + file.getFileName() + ": " + e.getMessage(), e);
            }
        }
        return documents;
    }

    private static TestCollection.Document parse(byte[] email) throws IOException, MimeException {
        MimeTokenStream stream = new MimeTokenStream(MimeConfig.PERMISSIVE);
        stream.parse(new ByteArrayInputStream(email));
        Map<String, String> headers = new HashMap<>();
        String body = "";
        for (EntityState state = stream.getState(); state != EntityState.T_END_OF_STREAM; state = stream.next()) {
            if (state == EntityState.T_FIELD) {
                headers.putIfAbsent(
                        stream.getField().getName().toLowerCase(Locale.ROOT),
                        stream.getField().getBody().strip());
            } else if (state == EntityState.T_BODY && body.isEmpty()) {
                body = new String(stream.getDecodedInputStream().readAllBytes(), StandardCharsets.UTF_8);
            }
        }
        String id = headers.get("message-id");
        String date = headers.get("date");
        if (id == null || date == null) {
            throw new MimeException("it needs a Message-ID and a Date");
        }
        String subject = DecoderUtil.decodeEncodedWords(headers.getOrDefault("subject", ""), DecodeMonitor.SILENT);
        return new TestCollection.Document(
                id.replaceAll("^<|@.*|>$", ""),
                DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from),
                subject + "\n" + body);
    }
}
