/** Reads threads, contacts and appointments. */
@NullMarked
package datapunk.lake.mail.query;

import org.jspecify.annotations.NullMarked;
