package datapunk.lake.web.download;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.originals.OriginalStore;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the originals to an export: each upload without deleted data as it is, and then one by one the photos, videos,
 * sounds, documents and emails that are in no such upload. Whatever is left out is listed with its reason.
 */
final class ArchiveOriginals {

    private static final Pattern COMPRESSED =
            Pattern.compile("(?i)\\.(zip|t?gz|kmz|jpe?g|png|gif|webp|hei[cf]|avif|mp[34]|m4[av]|mov|3gp|mkv|webm)$");
    private static final DateTimeFormatter SEPARATOR = DateTimeFormatter.ofPattern(
                    "'From MAILER-DAEMON' EEE MMM ppd HH:mm:ss yyyy", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);
    private static final int MAX_NAME = 1_000;
    private static final Duration LOCATING_TIME = Duration.ofSeconds(20);
    private static final Duration LOCATING_PAUSE = Duration.ofMillis(200);

    private interface FileTask {
        void run(MediaApi.LocatedFile file) throws IOException;
    }

    private final Bus bus;
    private final ExportProgress progress;
    private final Owner owner;
    private final ExportZip zip;
    private final OriginalStore store;
    private final boolean isPartial;
    private final Predicate<ItemId> filter;
    private final List<ExportApi.UploadedFile> uploads;
    private final Set<String> includedUploads = new HashSet<>();
    private final Map<String, Integer> names = new HashMap<>();
    private final List<String> omitted = new ArrayList<>();
    private final List<String> checksums = new ArrayList<>();
    private final MessageDigest digest = Sha256.newDigest();
    private @Nullable String openFile;
    private @Nullable OutputStream mailbox;

    /** With a filter for the items, no upload is added, because it can contain any other data. */
    ArchiveOriginals(
            Bus bus, ExportProgress progress, ExportZip zip, OriginalStore store, Optional<Predicate<ItemId>> filter) {
        this.bus = bus;
        this.progress = progress;
        this.owner = progress.owner();
        this.zip = zip;
        this.store = store;
        this.isPartial = filter.isPresent();
        this.filter = filter.orElse(_ -> true);
        this.uploads = filter.isPresent()
                ? List.of()
                : bus.ask(ExportApi.LIST_UPLOADS, new ExportApi.ListUploads(owner))
                        .await()
                        .files();
        uploads.stream().filter(one -> !one.hasDeletedData()).forEach(one -> includedUploads.add(one.key()));
    }

    /** Adds the number of files to the progress; fault {@code media-pending} if it is still not known after a while. */
    void count() throws IOException {
        long end = System.nanoTime() + LOCATING_TIME.toNanos();
        while (list(new UUID(-1, -1)).locating()) {
            if (System.nanoTime() - end < 0) {
                LockSupport.parkNanos(LOCATING_PAUSE.toNanos());
                continue;
            }
            throw new Fault(
                            Fault.Category.CAPACITY,
                            "media-pending",
                            "The lake is still looking for the photos, documents and emails of an import. Try again when that has"
                                    + " finished, or export without originals.")
                    .exception();
        }
        progress.expect(0, uploads.size());
        forEachRemaining(_ -> true, _ -> progress.expect(0, 1));
    }

    void write() throws IOException {
        for (ExportApi.UploadedFile upload : uploads) {
            writeUpload(upload);
        }
        forEachRemaining(file -> !file.inMailbox(), this::writeMedia);
        forEachRemaining(MediaApi.LocatedFile::inMailbox, this::writeMedia);
        endFile();
        OutputStream out = zip.begin(ExportLayout.ORIGINALS + "/" + ExportLayout.CHECKSUMS, true);
        for (String line : checksums) {
            ExportZip.writeLine(out, line);
        }
        zip.add("originals-omitted.ndjson", "derived", omitted);
    }

    private void writeUpload(ExportApi.UploadedFile upload) throws IOException {
        if (upload.hasDeletedData()) {
            omit(upload.name(), "deleted-data", "This upload may contain data that you deleted or left out.");
        } else if (store.size(upload.key()).isEmpty()) {
            includedUploads.remove(upload.key());
            omit(upload.name(), "upload-missing", "This upload is on another host, or has been removed.");
        } else {
            try (InputStream in = store.open(upload.key())) {
                in.transferTo(begin("uploads", upload.name()));
            }
            progress.addFile(false);
        }
    }

    private void forEachRemaining(Predicate<MediaApi.LocatedFile> wanted, FileTask task) throws IOException {
        var page = list(new UUID(0, 0)).files();
        while (!page.isEmpty()) {
            for (MediaApi.LocatedFile file : page) {
                if (filter.test(file.id())
                        && wanted.test(file)
                        && file.uploads().stream().noneMatch(includedUploads::contains)) {
                    task.run(file);
                }
            }
            page = list(page.getLast().id().item()).files();
        }
    }

    private MediaApi.LocatedFiles list(UUID after) {
        return bus.ask(MediaApi.LIST_FILES, new MediaApi.ListFiles(owner, after))
                .await();
    }

    private void writeMedia(MediaApi.LocatedFile item) throws IOException {
        MediaApi.MediaFile file;
        try {
            file = bus.ask(MediaApi.OPEN_WHOLE, new MediaApi.Item(owner, item.id()))
                    .await();
        } catch (FaultException e) {
            if (!e.fault().code().startsWith("media-")) {
                throw e;
            }
            boolean hidden = e.fault().code().equals("media-unknown");
            if (hidden && isPartial) { // only the export of the whole account may name it
                progress.expect(0, -1);
                return;
            }
            omit(
                    item.path(),
                    hidden ? "hidden" : e.fault().code(),
                    hidden ? "This item is hidden." : e.fault().detail());
            return;
        }
        try (var channel = FileChannel.open(file.path())) {
            if (item.inMailbox()) {
                writeEmail(item.id(), file, channel);
            } else {
                String folder = item.path().substring(0, item.path().lastIndexOf('/') + 1);
                copy(file, channel, begin("media", folder + file.name()));
            }
        }
        progress.addFile(false);
    }

    private void writeEmail(ItemId id, MediaApi.MediaFile file, FileChannel channel) throws IOException {
        var email = mailbox == null ? begin("mail.mbox") : mailbox;
        mailbox = email;
        if (!file.type().equals("application/mbox")) { // It is also in a file of its own, which the lake prefers.
            ExportZip.writeLine(email, SEPARATOR.format(Instant.ofEpochMilli(id.hasTime() ? id.time() : 0)));
        }
        if (copy(file, channel, email) != '\n') {
            ExportZip.writeLine(email, "\n");
        }
    }

    /** Copies the range of a file, and returns its last byte. */
    private static int copy(MediaApi.MediaFile file, FileChannel channel, OutputStream out) throws IOException {
        var buffer = ByteBuffer.allocate(Math.clamp(file.length(), 1, 1 << 16));
        int last = -1;
        for (long done = 0; done < file.length(); done += buffer.position()) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), file.length() - done));
            if (channel.read(buffer, file.offset() + done) <= 0) {
                throw Fault.outside("media-moved", file.name() + " changed during the export. Try again.")
                        .exception();
            }
            out.write(buffer.array(), 0, buffer.position());
            last = buffer.get(buffer.position() - 1);
        }
        return last;
    }

    /** A second file of the same name gets a numbered folder, because a name can be part of an item's key. */
    private OutputStream begin(String folder, String path) throws IOException {
        String name = safeName(path);
        int number = names.merge((folder + name).toLowerCase(Locale.ROOT), 1, Integer::sum);
        return begin(folder + (number == 1 ? "" : "-" + number) + "/" + name);
    }

    private OutputStream begin(String name) throws IOException {
        endFile();
        openFile = name;
        return new DigestOutputStream(
                zip.begin(
                        ExportLayout.ORIGINALS + "/" + name,
                        !COMPRESSED.matcher(name).find()),
                digest);
    }

    private void endFile() {
        if (openFile != null) {
            checksums.add(HexFormat.of().formatHex(digest.digest()) + "  " + openFile);
        }
    }

    /** A relative path that stays within its folder on any system. */
    static String safeName(String path) {
        String name = Stream.of(
                        path.substring(Math.max(0, path.length() - MAX_NAME)).split("!?/"))
                .filter(part -> !part.isEmpty())
                .map(part -> part.matches("[. ]+") ? "_" : ExportLayout.escapeName(part))
                .collect(Collectors.joining("/"));
        return name.isEmpty() ? "_" : new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private void omit(String name, String code, String reason) {
        omitted.add(JsonObject.of("name", name, "code", code, "reason", reason).encode());
        progress.addFile(true);
    }
}
