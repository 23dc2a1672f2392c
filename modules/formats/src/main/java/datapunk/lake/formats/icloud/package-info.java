/** The tables in Apple's export of iCloud Photos. */
@NullMarked
package datapunk.lake.formats.icloud;

import org.jspecify.annotations.NullMarked;
