package datapunk.lake.formats.outlook;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.OversizedItems;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.pst.PstFile;
import datapunk.lake.formats.outlook.pst.PstFolders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the items of one PST, and checks that each folder has as many as it says. */
final class PstImport {
    private static final int MAX_NAMED_FOLDERS = 5;

    private final SteadyFile bytes;
    private final Content content;
    private final Sink sink;
    private final Mailbox mailbox;
    private final OutlookItems items;
    private final Map<Integer, Integer> itemsByFolder = new TreeMap<>();
    private long itemCount;
    private long itemsRead;
    private long damagedItems;
    private long progressBytes;

    PstImport(SteadyFile bytes, Content content, Sink sink) throws IOException {
        this.bytes = bytes;
        this.content = content;
        this.sink = sink;
        this.mailbox = new Mailbox(bytes);
        this.items = new OutlookItems(sink);
    }

    void run() throws IOException {
        int damagedPages = mailbox.getFile().visitAll(entry -> {
            itemsByFolder.merge(entry.isFolder() ? entry.id() : entry.parent(), entry.isFolder() ? 0 : 1, Integer::sum);
            itemCount += entry.isFolder() ? 0 : 1;
        });
        mailbox.visitItems(this::read);
        List<String> damage = new ArrayList<>();
        if (damagedItems > 0) {
            damage.add(String.format(Locale.ROOT, "Items that could not be read: %,d.", damagedItems));
        }
        items.finish().ifPresent(damage::add);
        damage.addAll(checkFolders());
        if (damagedPages > 0) {
            damage.add("A part of its index cannot be read, so folders and items may be missing.");
        }
        long declared = mailbox.getFile().getDeclaredSize();
        if (bytes.size() < declared) {
            damage.addFirst(String.format(
                    Locale.ROOT,
                    "This Outlook mailbox is truncated: it has %,d of %,d bytes.",
                    bytes.size(),
                    declared));
            sink.partial(String.join(" ", damage)
                    + " Everything readable was kept. Copy or export it again to get the rest.");
        } else if (!damage.isEmpty()) {
            sink.partial(
                    "This Outlook mailbox is damaged. " + String.join(" ", damage)
                            + " Everything else was kept. Close Outlook and copy the file again, or repair a copy with SCANPST.EXE.");
        }
    }

    private void read(PstFile.Entry entry) throws IOException {
        PstFolders.Folder folder = mailbox.getFolder(entry.parent());
        sink.count("items");
        if (folder.isInMailbox()) {
            sink.readPart(
                    entry.position().getAsLong(), () -> addOrReject(entry, folder), () -> describe(entry, folder));
        } else {
            sink.count("items_outside_mailbox");
        }
        reportProgress();
    }

    private String describe(PstFile.Entry entry, PstFolders.Folder folder) throws IOException {
        String path = String.join("/", folder.path());
        try {
            return path + ": " + mailbox.open(entry).readSubject();
        } catch (DamageException | LimitException _) {
            return path;
        }
    }

    private void addOrReject(PstFile.Entry entry, PstFolders.Folder folder) throws IOException {
        long position = entry.position().getAsLong();
        String description = String.join("/", folder.path());
        try {
            MapiProperties item = mailbox.open(entry);
            description += ": " + item.readSubject();
            items.add(item, folder, position);
        } catch (LimitException e) {
            OversizedItems.reject(sink, e, position, OutlookItems.shorten(description, OutlookItems.MAX_FRAGMENT));
        } catch (DamageException e) {
            damagedItems++;
            sink.count("damaged_items");
            sink.reject(
                    "message-damaged",
                    "",
                    position,
                    OutlookItems.shorten(e.getMessage() + " (" + description + ")", OutlookItems.MAX_FRAGMENT));
        }
    }

    /** An import measures progress, and notices that it was cancelled, by the stream of its file. So this one keeps pace. */
    private void reportProgress() throws IOException {
        if (content.workspace().file().isPresent()) {
            long due = (long) ((double) ++itemsRead / itemCount * content.size());
            progressBytes += content.bytes().skip(due - progressBytes);
        }
    }

    private List<String> checkFolders() throws IOException {
        List<String> incomplete = new ArrayList<>();
        int damaged = 0;
        for (Map.Entry<Integer, Integer> found : itemsByFolder.entrySet()) {
            PstFolders.Folder folder = mailbox.getFolder(found.getKey());
            int missing = folder.count().orElse(0) - found.getValue();
            if (folder.isInMailbox()) {
                sink.count("folders");
                damaged += folder.count().isEmpty() ? 1 : 0;
            }
            if (folder.isInMailbox() && missing > 0) {
                sink.count("missing_items", missing);
                String name = OutlookItems.shorten(String.join("/", folder.path()), 100);
                incomplete.add(String.format(
                        Locale.ROOT, "“%s” has %,d of %,d", name, found.getValue(), found.getValue() + missing));
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!incomplete.isEmpty()) {
            String more = incomplete.size() > MAX_NAMED_FOLDERS
                    ? ", and " + (incomplete.size() - MAX_NAMED_FOLDERS) + " more."
                    : ".";
            sentences.add(incomplete.stream()
                    .limit(MAX_NAMED_FOLDERS)
                    .collect(Collectors.joining(", ", "Folders lack items: ", more)));
        }
        if (damaged > 0) {
            sentences.add(String.format(Locale.ROOT, "Folders whose name and count could not be read: %,d.", damaged));
        }
        return sentences;
    }
}
