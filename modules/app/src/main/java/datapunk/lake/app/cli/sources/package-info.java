/** The command that shows what each source covers, and ends sources. */
@NullMarked
package datapunk.lake.app.cli.sources;

import org.jspecify.annotations.NullMarked;
