/** Reads the databases of Apple's Messages app. */
@NullMarked
package datapunk.lake.formats.imessage;

import org.jspecify.annotations.NullMarked;
