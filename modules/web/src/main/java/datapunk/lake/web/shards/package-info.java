/** The routes under {@code /api/shards}, and the check of other shards' keys. */
@NullMarked
package datapunk.lake.web.shards;

import org.jspecify.annotations.NullMarked;
