/** The command for the files of photos and emails. */
@NullMarked
package datapunk.lake.app.cli.media;

import org.jspecify.annotations.NullMarked;
