/** The structure of Outlook's mailboxes, after Microsoft's specification MS-PST. */
@NullMarked
package datapunk.lake.formats.outlook.pst;

import org.jspecify.annotations.NullMarked;
