/** The copies of the removal log outside the database, and what a restore does with them. */
@NullMarked
package datapunk.lake.backup.log;

import org.jspecify.annotations.NullMarked;
