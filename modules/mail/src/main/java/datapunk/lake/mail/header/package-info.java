/** Interprets the stored headers of emails. */
@NullMarked
package datapunk.lake.mail.header;

import org.jspecify.annotations.NullMarked;
