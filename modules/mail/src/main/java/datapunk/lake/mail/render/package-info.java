/** Prepares the content of an email for display: sanitising, masking and attachments. */
@NullMarked
package datapunk.lake.mail.render;

import org.jspecify.annotations.NullMarked;
