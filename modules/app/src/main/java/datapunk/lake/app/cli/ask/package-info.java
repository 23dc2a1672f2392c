/** The commands that ask a language model, and that set it up. */
@NullMarked
package datapunk.lake.app.cli.ask;

import org.jspecify.annotations.NullMarked;
