/** The routes under {@code /api/pipeline}. */
@NullMarked
package datapunk.lake.web.pipeline;

import org.jspecify.annotations.NullMarked;
