package datapunk.lake.formats.outlook;

import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.outlook.convert.MimeEmail;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.PropertyNames;
import datapunk.lake.formats.outlook.pst.PstFile;
import datapunk.lake.formats.outlook.pst.PstFolders;
import java.io.IOException;
import java.util.Optional;
import org.apache.commons.io.function.IOConsumer;

/** An open PST, with its folders and the names of its properties. */
final class Mailbox {
    private final long fileBytes;
    private final PstFile file;
    private final PstFolders folders;
    private final Optional<PropertyNames> names;

    Mailbox(SteadyFile bytes) throws IOException {
        this.fileBytes = bytes.size();
        this.file = new PstFile(bytes);
        this.folders = new PstFolders(file);
        this.names = readNames(file);
    }

    private static Optional<PropertyNames> readNames(PstFile file) throws IOException {
        try {
            return Optional.of(file.readNames());
        } catch (DamageException | LimitException _) {
            return Optional.empty();
        }
    }

    PstFile getFile() {
        return file;
    }

    PstFolders.Folder getFolder(int id) throws IOException {
        return folders.get(id);
    }

    /** Passes on all items by their IDs, also those outside the mailbox's own folders. */
    void visitItems(IOConsumer<PstFile.Entry> visitor) throws IOException {
        file.visitAll(entry -> {
            if (!entry.isFolder()) {
                visitor.accept(entry);
            }
        });
    }

    /** Without the names, an email lacks only its categories, but other items would lack their times or addresses. */
    MapiProperties open(PstFile.Entry entry) throws IOException {
        MapiProperties item = entry.open(names.orElse(PropertyNames.NONE), new ItemBudget(fileBytes));
        DamageException.require(
                names.isPresent() || ItemClass.find(item) == ItemClass.EMAIL,
                "the names of the mailbox's properties are damaged");
        return item;
    }

    /** Converts an item, if it is an email that the import has read. */
    Optional<MimeEmail> findEmail(int id) throws IOException {
        try {
            PstFile.Entry entry = file.get(id);
            PstFolders.Folder folder = getFolder(entry.parent());
            MapiProperties item = open(entry);
            return folder.isInMailbox() && ItemClass.find(item) == ItemClass.EMAIL
                    ? Optional.of(new MimeEmail(item, EmailLabels.list(item, folder)))
                    : Optional.empty();
        } catch (DamageException | LimitException _) {
            return Optional.empty();
        }
    }
}
