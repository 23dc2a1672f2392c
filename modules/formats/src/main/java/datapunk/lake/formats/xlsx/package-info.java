/** Excel workbooks (.xlsx) with tables of positions. */
@NullMarked
package datapunk.lake.formats.xlsx;

import org.jspecify.annotations.NullMarked;
