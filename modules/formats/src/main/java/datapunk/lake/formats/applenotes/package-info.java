/** Apple Notes: the app's database, and the text files of Apple's privacy export. */
@NullMarked
package datapunk.lake.formats.applenotes;

import org.jspecify.annotations.NullMarked;
