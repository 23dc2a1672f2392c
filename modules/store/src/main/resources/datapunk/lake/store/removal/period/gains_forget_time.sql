-- The time of an import's first or last record may be that of a deleted point.
update import set gained_first = null, gained_last = null
from (values (?::int, tstzrange(mail_time(?::bigint), mail_time(?::bigint)))) a(shard, period)
where shard_key = a.shard and (gained_first <@ a.period or gained_last <@ a.period)
