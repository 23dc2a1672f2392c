/** Writes Outlook's items as MIME, iCalendar and vCard, so that they are read like those of other programs. */
@NullMarked
package datapunk.lake.formats.outlook.convert;

import org.jspecify.annotations.NullMarked;
