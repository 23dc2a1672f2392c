/** The account archive of Dawarich. */
@NullMarked
package datapunk.lake.formats.dawarich;

import org.jspecify.annotations.NullMarked;
