/** The routes under {@code /api/indexes}. */
@NullMarked
package datapunk.lake.web.indexes;

import org.jspecify.annotations.NullMarked;
