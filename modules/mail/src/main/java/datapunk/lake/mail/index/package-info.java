/** Derives threads, addresses and labels from the emails in the store. */
@NullMarked
package datapunk.lake.mail.index;

import org.jspecify.annotations.NullMarked;
