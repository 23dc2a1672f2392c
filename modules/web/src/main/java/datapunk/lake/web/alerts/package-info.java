/** The routes under {@code /api/alerts}. */
@NullMarked
package datapunk.lake.web.alerts;

import org.jspecify.annotations.NullMarked;
