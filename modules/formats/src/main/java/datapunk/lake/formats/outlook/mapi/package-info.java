/** The properties of Outlook's items, which PST and MSG files store in different ways. */
@NullMarked
package datapunk.lake.formats.outlook.mapi;

import org.jspecify.annotations.NullMarked;
