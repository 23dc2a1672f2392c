/** The routes with which the administrator manages member accounts. */
@NullMarked
package datapunk.lake.web.account;

import org.jspecify.annotations.NullMarked;
