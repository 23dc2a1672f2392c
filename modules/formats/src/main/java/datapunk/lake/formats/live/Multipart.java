package datapunk.lake.formats.live;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.james.mime4j.MimeException;
import org.apache.james.mime4j.stream.EntityState;
import org.apache.james.mime4j.stream.MimeConfig;
import org.apache.james.mime4j.stream.MimeTokenStream;
import org.apache.james.mime4j.stream.NameValuePair;
import org.apache.james.mime4j.stream.RawField;
import org.apache.james.mime4j.stream.RawFieldParser;

/** The parts of a body in {@code multipart/form-data} (RFC 7578). */
record Multipart(Map<String, String> fields, List<byte[]> files) {
    private static final Pattern FIRST_LINE = Pattern.compile("\\s*--([ !#-\\[\\]-~]{1,80})\r?\n");
    private static final int FIRST_BYTES = 100;

    /** Enough for some hundred parts; it also limits how deep they are nested. */
    private static final int MOST_TOKENS = 2_000;

    private static final MimeConfig STRICT =
            MimeConfig.custom().setStrictParsing(true).setMaxLineLen(-1).build();

    /** Empty if the body is something else or damaged. Its first line tells the boundary. */
    static Optional<Multipart> of(byte[] body) {
        Matcher boundary = FIRST_LINE.matcher(
                new String(body, 0, Math.min(body.length, FIRST_BYTES), StandardCharsets.ISO_8859_1));
        if (!boundary.lookingAt()) {
            return Optional.empty();
        }
        var parts = new Multipart(new HashMap<>(), new ArrayList<>());
        var tokens = new MimeTokenStream(STRICT);
        tokens.parseHeadless(
                new ByteArrayInputStream(body), "multipart/form-data; boundary=\"" + boundary.group(1) + "\"");
        try {
            String disposition = "";
            for (int i = 0; i < MOST_TOKENS; i++) {
                EntityState state = tokens.next();
                if (state == EntityState.T_END_OF_STREAM) {
                    return Optional.of(parts);
                } else if (state == EntityState.T_FIELD
                        && tokens.getField().getName().equalsIgnoreCase("Content-Disposition")) {
                    disposition = tokens.getField().getBody();
                } else if (state == EntityState.T_BODY) {
                    parts.add(disposition, tokens.getDecodedInputStream().readAllBytes());
                    disposition = "";
                }
            }
            return Optional.empty();
        } catch (IOException | MimeException e) {
            return Optional.empty();
        }
    }

    private void add(String disposition, byte[] content) {
        Map<String, String> parameters = new HashMap<>();
        for (NameValuePair pair : RawFieldParser.DEFAULT
                .parseRawBody(new RawField("Content-Disposition", disposition))
                .getParams()) {
            parameters.put(pair.getName(), Objects.toString(pair.getValue(), ""));
        }
        String name = parameters.getOrDefault("name", "file");
        if (name.equals("file") || parameters.containsKey("filename")) {
            files.add(content);
        } else {
            fields.put(name, new String(content, StandardCharsets.UTF_8));
        }
    }
}
