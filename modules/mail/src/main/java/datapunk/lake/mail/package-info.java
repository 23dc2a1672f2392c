/** Email threads, sanitised messages and contacts. */
@NullMarked
package datapunk.lake.mail;

import org.jspecify.annotations.NullMarked;
