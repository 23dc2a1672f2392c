/** The command that hides, deletes and restores single items. */
@NullMarked
package datapunk.lake.app.cli.items;

import org.jspecify.annotations.NullMarked;
