package datapunk.lake.formats.outlook.mapi;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A message, recipient, attachment or folder as a file stores it. In Outlook, every kind of item is a message. */
public interface MapiObject {
    /** Finds the value of a property by its ID in this file. */
    Optional<MapiValue> find(int id) throws IOException;

    /** Lists the values of a property that has several texts. */
    default List<MapiValue> listValues(int id) throws IOException {
        return List.of();
    }

    /** Lists the recipients of a message. */
    default List<MapiObject> listRecipients() throws IOException {
        return List.of();
    }

    /** Lists the attachments of a message. Damage in one of them shows only when it is read. */
    default List<MapiObject> listAttachments() throws IOException {
        return List.of();
    }

    /** Opens the message that an attachment holds. */
    default MapiObject openMessage() throws IOException {
        throw new DamageException("an attached message is missing");
    }
}
