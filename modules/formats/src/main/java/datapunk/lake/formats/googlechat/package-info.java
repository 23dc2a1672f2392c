/** The messages and calls of Google Chat and Google Voice in a Takeout. */
@NullMarked
package datapunk.lake.formats.googlechat;

import org.jspecify.annotations.NullMarked;
