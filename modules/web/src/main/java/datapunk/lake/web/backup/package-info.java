/** The administrator's routes for backups. */
@NullMarked
package datapunk.lake.web.backup;

import org.jspecify.annotations.NullMarked;
