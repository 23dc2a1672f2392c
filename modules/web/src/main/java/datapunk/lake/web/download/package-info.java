/** Streams one kind of data, or a whole account, as a file. */
@NullMarked
package datapunk.lake.web.download;

import org.jspecify.annotations.NullMarked;
