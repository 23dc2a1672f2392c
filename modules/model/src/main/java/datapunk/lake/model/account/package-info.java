/** The rules for the names of accounts. */
@NullMarked
package datapunk.lake.model.account;

import org.jspecify.annotations.NullMarked;
