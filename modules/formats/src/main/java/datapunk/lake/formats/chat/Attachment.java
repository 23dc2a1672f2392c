package datapunk.lake.formats.chat;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A file that was sent with a message.
 *
 * @param path as the export gives it, or empty if the file is not part of the export
 * @param name file name, or empty
 * @param folder the folder of the file as {@link Content#folder} gives it; empty if the file is not part of the export
 * @param type MIME type, or one of {@code image}, {@code video}, {@code audio}, {@code sticker} and {@code file}; or empty
 * @param bytes size, or -1 if it is unknown
 */
public record Attachment(String path, String name, Optional<String> folder, String type, long bytes) {
    /** An attachment that the export only mentions. */
    public static Attachment absent(String name, String type, long bytes) {
        return new Attachment("", name, Optional.empty(), type, bytes);
    }

    /**
     * A file of the export.
     *
     * @param path relative to the content, or to any folder around it
     */
    public static Attachment at(String path, Content content, String type, long bytes) {
        int slash = path.lastIndexOf('/');
        String folder = slash < 0 ? "." : path.substring(path.lastIndexOf('/', slash - 1) + 1, slash);
        return new Attachment(
                path,
                Content.alike(path.substring(slash + 1)),
                Optional.of(folder.equals(".") ? content.folder() : Content.alike(folder)),
                type,
                bytes);
    }

    /** The type that the extension of a file name suggests. */
    public static String typeOf(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
            case "jpg", "jpeg", "png", "gif", "heic", "webp" -> "image";
            case "mp4", "mov", "3gp", "webm", "mkv" -> "video";
            case "opus", "ogg", "m4a", "mp3", "aac", "amr", "wav" -> "audio";
            default -> "file";
        };
    }

    /** The value of the attribute {@code attachments}. */
    public static String json(List<Attachment> attachments) {
        return attachments.stream().map(Attachment::json).collect(Collectors.joining(",", "[", "]"));
    }

    /** The paths of those that are files of the export. */
    public static List<String> paths(List<Attachment> attachments) {
        return attachments.isEmpty()
                ? List.of()
                : attachments.stream()
                        .map(Attachment::path)
                        .filter(path -> !path.isEmpty())
                        .toList();
    }

    private String json() {
        var json = new AttributesBuilder();
        if (!name.isEmpty()) {
            json.put("name", name);
        }
        folder.ifPresent(known -> json.put("folder", known));
        if (!type.isEmpty()) {
            json.put("type", type);
        }
        if (bytes >= 0) {
            json.putJson("bytes", Long.toString(bytes));
        }
        return Objects.requireNonNullElse(json.build(), "{}");
    }
}
