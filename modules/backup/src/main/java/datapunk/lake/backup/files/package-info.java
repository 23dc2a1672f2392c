/** Lists, copies and checks the files of a lake and of its backups. */
@NullMarked
package datapunk.lake.backup.files;

import org.jspecify.annotations.NullMarked;
