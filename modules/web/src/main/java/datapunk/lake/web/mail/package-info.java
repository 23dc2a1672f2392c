/** Routes for email and contacts. */
@NullMarked
package datapunk.lake.web.mail;

import org.jspecify.annotations.NullMarked;
