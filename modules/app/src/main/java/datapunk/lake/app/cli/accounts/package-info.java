/** The command that manages member accounts. */
@NullMarked
package datapunk.lake.app.cli.accounts;

import org.jspecify.annotations.NullMarked;
