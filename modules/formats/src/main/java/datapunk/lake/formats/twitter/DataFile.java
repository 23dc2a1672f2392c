package datapunk.lake.formats.twitter;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.json.JsonTree;
import java.util.Objects;
import java.util.Optional;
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

    /** The text of a value without the three entities that X writes. */
    static String unescaped(JsonTree value) {
        String text = value.text().orElse("");
        return text.indexOf('&') < 0
                ? text
                : text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
    }
}
