-- Of several processes that want to re-read an import, only the first changes its row.
update import i set attempt = a.versions, attempt_skipped = a.skipped
from (values (?::text, ?::int)) a(versions, skipped)
where shard_key = ? and id = ? and (i.attempt is distinct from a.versions or i.attempt_skipped > a.skipped)
