-- Replaces a held row, and counts in its journal the records that have left it.
with held as (update tail set data = ? where shard_key = ? and id = ? returning shard_key, journal, ?::bigint as gone)
update journal j set rejected = rejected + gone, deleted = deleted + gone
from held where j.shard_key = held.shard_key and j.id = held.journal
