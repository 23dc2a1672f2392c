package datapunk.lake.formats.evernote;

import datapunk.lake.formats.TemporaryFolders;
import datapunk.lake.formats.WorkspaceException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One attachment at a time. Its name follows its bytes in the file, so these wait here: in memory if they are few, and
 * otherwise in a temporary file, which closing deletes.
 */
final class Resource extends OutputStream {
    private static final int MAX_IN_MEMORY = 1 << 20;
    private static final int MAX_NAME = 200;
    private static final Pattern UNSAFE = Pattern.compile("[/\\\\\\p{Cntrl}]");
    private static final Pattern SUBTYPE = Pattern.compile("(?:image|audio|video|application)/([a-z0-9]{2,4})");

    private final TemporaryFolders temporary;
    private final ByteArrayOutputStream start = new ByteArrayOutputStream();
    private TemporaryFolders.@Nullable Folder folder;
    private @Nullable OutputStream rest;
    private long size;
    private String name = "";
    private String type = "";
    private boolean isIntact;

    Resource(TemporaryFolders temporary) {
        this.temporary = temporary;
    }

    /** Reads the children of a {@code resource}, and returns the tag that ended it; null at the end of the file. */
    EnexScanner.@Nullable Tag read(EnexScanner scanner) throws IOException {
        start.reset();
        closeRest();
        size = 0;
        name = "";
        type = "";
        isIntact = true;
        EnexScanner.Tag tag = scanner.nextTag();
        for (; tag != null && !tag.is("/resource") && !tag.is("/note") && !tag.is("note"); tag = scanner.nextTag()) {
            switch (tag.name()) {
                case "data" -> isIntact &= tag.isEmpty() || scanner.copyBase64(this);
                case "mime" -> type = scanner.readValue(tag);
                case "file-name" -> name = scanner.readValue(tag);
                default -> {}
            }
        }
        isIntact &= tag != null && tag.is("/resource");
        return tag;
    }

    /** Returns the file name. One that is missing is made from the type. */
    String getName() {
        if (name.isEmpty()) {
            Matcher subtype = SUBTYPE.matcher(type);
            return subtype.matches() ? "attachment." + subtype.group(1) : "attachment";
        }
        int excess = Math.max(0, name.codePointCount(0, name.length()) - MAX_NAME);
        return UNSAFE.matcher(name.substring(name.offsetByCodePoints(0, excess)))
                .replaceAll("_");
    }

    String getType() {
        return type;
    }

    long getSize() {
        return size;
    }

    boolean isIntact() {
        return isIntact;
    }

    /** Returns the bytes, which the caller closes. */
    InputStream open() throws IOException {
        var first = new ByteArrayInputStream(start.toByteArray());
        return rest == null || folder == null
                ? first
                : new SequenceInputStream(first, new BufferedInputStream(Files.newInputStream(locate(folder))));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        size += length;
        if (size <= MAX_IN_MEMORY) {
            start.write(bytes, from, length);
            return;
        }
        try {
            if (folder == null) {
                folder = temporary.create();
            }
            if (rest == null) {
                rest = Files.newOutputStream(locate(folder));
            }
            folder.requireSpace(length);
            rest.write(bytes, from, length);
        } catch (IOException e) {
            throw new WorkspaceException("Cannot write a temporary copy of an attachment. " + e.getMessage(), e);
        }
    }

    private static Path locate(TemporaryFolders.Folder folder) {
        return folder.path().resolve("attachment");
    }

    private void closeRest() throws IOException {
        if (rest != null) {
            rest.close();
            rest = null;
        }
    }

    @Override
    public void close() throws IOException {
        try (var _ = folder) {
            closeRest();
        }
    }
}
