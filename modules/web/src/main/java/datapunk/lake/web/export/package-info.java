/** Records and timeline lists as files for other programs. */
@NullMarked
package datapunk.lake.web.export;

import org.jspecify.annotations.NullMarked;
