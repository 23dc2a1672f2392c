/**
 * Email, chats and calls.
 *
 * <p>Tests {@code docs/using/mail.md}.
 */
@NullMarked
package datapunk.lake.acceptance.mail;

import org.jspecify.annotations.NullMarked;
