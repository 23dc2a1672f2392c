/** The structure of Outlook's single items, after Microsoft's specifications MS-CFB and MS-OXMSG. */
@NullMarked
package datapunk.lake.formats.outlook.msg;

import org.jspecify.annotations.NullMarked;
