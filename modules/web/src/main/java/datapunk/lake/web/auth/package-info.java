/** Authentication: tokens, sessions, and protection against pages of other sites. */
@NullMarked
package datapunk.lake.web.auth;

import org.jspecify.annotations.NullMarked;
