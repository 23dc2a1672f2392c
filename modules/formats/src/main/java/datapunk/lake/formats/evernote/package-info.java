/** Evernote's export format, ENEX. */
@NullMarked
package datapunk.lake.formats.evernote;

import org.jspecify.annotations.NullMarked;
