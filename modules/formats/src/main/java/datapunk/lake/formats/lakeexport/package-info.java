/** The lake's own export of all points. */
@NullMarked
package datapunk.lake.formats.lakeexport;

import org.jspecify.annotations.NullMarked;
