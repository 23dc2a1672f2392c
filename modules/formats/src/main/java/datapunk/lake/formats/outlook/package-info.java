/** Reads Outlook's mailboxes (PST) and single items (MSG). */
@NullMarked
package datapunk.lake.formats.outlook;

import org.jspecify.annotations.NullMarked;
