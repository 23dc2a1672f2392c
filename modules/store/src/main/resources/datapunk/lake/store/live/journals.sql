select j.*, jsonb_strip_nulls(jsonb_build_object('deleted-by-you', nullif(j.deleted, 0))) || (
    select coalesce(jsonb_object_agg(reason, n), '{}')
    from (select r ->> 'reason' as reason, count(*) as n
          from rejected_message m
          cross join jsonb_array_elements(m.rejects) r
          where m.shard_key = $1 and m.journal = j.id
          group by 1) counted) as reasons
from journal j
where j.shard_key = $1 and j.device = $2 and j.day < coalesce($3::date, 'infinity')
order by j.day desc
limit $4::int
