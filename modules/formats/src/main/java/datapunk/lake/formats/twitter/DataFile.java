package datapunk.lake.formats.twitter;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonTree;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of an archive: a JavaScript assignment of a JSON array. It is parsed, never executed.
 *
 * @param name what it holds, such as {@code tweets} or {@code like}
 * @param start offset of the array in the text
 */
record DataFile(String name, int start) {
    /** The monthly files of archives before 2019. */
    static final String MONTHLY = "Grailbird";

    /** The assignment lies within so many bytes. */
    static final int HEAD = 200;

    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?:\u00ef\u00bb\u00bf)?\\s*(?:window\\.YTD\\.(\\w+)\\.part\\d+|Grailbird\\.data\\.tweets_[\\d_]+)\\s*=");

    /** A file, and a stream of its JSON in which entries keep their offsets. */
    record Opened(DataFile file, InputStream json) {}

    /** Reads past the assignment. A file without one has an empty name. */
    static Opened open(InputStream bytes) throws IOException {
        byte[] head = bytes.readNBytes(HEAD);
        DataFile file = of(new String(head, StandardCharsets.ISO_8859_1)).orElse(new DataFile("", 0));
        Arrays.fill(head, 0, file.start(), (byte) ' ');
        return new Opened(file, new SequenceInputStream(new ByteArrayInputStream(head), bytes));
    }

    /**
     * Passes on the entries of another file in the same folder. Its own reading reports its damage.
     *
     * @return whether the file is there and within reach
     */
    static boolean survey(Content content, String sibling, BiConsumer<DataFile, JsonTree> each) {
        try {
            Optional<InputStream> found = content.workspace().files().open(sibling);
            if (found.isPresent()) {
                try (InputStream bytes = found.get()) {
                    Opened opened = open(bytes);
                    new JsonElementReader(opened.json(), Set.of(""), Set.of())
                            .survey(element -> each.accept(opened.file(), element.tree()));
                }
            }
            return found.isPresent();
        } catch (IOException _) {
            return false;
        }
    }

    /** The file that starts with these bytes, one character each. */
    static Optional<DataFile> of(String head) {
        Matcher found = ASSIGNMENT.matcher(head);
        return found.lookingAt()
                ? Optional.of(new DataFile(Objects.requireNonNullElse(found.group(1), MONTHLY), found.end()))
                : Optional.empty();
    }

    /**
     * The picture or video from this address. The archive has it in a folder that is named after this file.
     *
     * @param id of its post or message
     */
    Attachment attachment(String id, String address, Content content) {
        String path = address.replaceFirst("[?#].*", "");
        String file = path.substring(path.lastIndexOf('/') + 1);
        String type = Attachment.typeOf(file);
        return name.equals(MONTHLY) || file.isEmpty()
                ? Attachment.absent(file, type, -1)
                : Attachment.at(name + "_media/" + id + "-" + file, content, type, -1);
    }

    /** The text of a value without the entities that X writes. */
    static String unescaped(JsonTree value) {
        String text = value.text().orElse("");
        return text.indexOf('&') < 0
                ? text
                : text.replace("&lt;", "<")
                        .replace("&gt;", ">")
                        .replace("&quot;", "\"")
                        .replace("&amp;", "&");
    }
}
