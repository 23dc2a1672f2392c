-- The days from $2 to $3 on which each stream has records. A day may be listed more than once.
select s.feed, d.days
from stream s
cross join lateral (
    select array(select day from item_day
                 where shard_key = $1 and stream = s.id and day between $2 and $3 and keys > 0
                 union all
                 select day from series where shard_key = $1 and stream = s.id and day between $2 and $3
                 union all
                 select day from block where shard_key = $1 and stream = s.id and day between $2 and $3
                 union all
                 -- What has a time that may change, such as an appointment or a file, is not in the days of its stream.
                 select day
                 from (select distinct (t_start at time zone 'UTC')::date - date '1970-01-01' as day
                       from current_item
                       where shard_key = $1 and stream = s.id and t = '-infinity' and isfinite(t_start)
                       union all
                       select (coalesce(named, created) at time zone 'UTC')::date - date '1970-01-01'
                       from document_text
                       where s.kind = 'document' and shard_key = $1 and stream = s.id and t = '-infinity') changeable
                 where day between $2 and $3) as days
) d
-- The time of an address book's card or of a device's settings says nothing about the source's use.
-- Neither does that of what an email has booked.
where s.shard_key = $1 and s.kind not in ('contact', 'device_state') and not is_from_email(s.feed)
