/** Reads mailboxes over IMAP, without changing them. */
@NullMarked
package datapunk.lake.connections.imap;

import org.jspecify.annotations.NullMarked;
