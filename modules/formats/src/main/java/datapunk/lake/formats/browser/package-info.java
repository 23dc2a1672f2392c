/** Reads the history databases of web browsers. */
@NullMarked
package datapunk.lake.formats.browser;

import org.jspecify.annotations.NullMarked;
