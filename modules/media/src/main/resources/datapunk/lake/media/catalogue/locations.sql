-- $2: an item. $3: the time in its ID, which tells apart emails with one Message-ID, and is shifted in the IDs of emails
-- without a time zone. is_shown: it has the version of the email that the lake shows.
select f.*, s.id as source_id, s.origin, s.place, s.path as source_path, s.key, s.name, s.bytes, s.modified
from (
    select f.*, rank() over (order by d.distance),
           case when f.digest is null then false
                else f.digest = substring(encode(sha256(convert_to(concat(i.title, e'\n', i.body), 'UTF8')), 'hex') for 32)::uuid
           end as is_shown
    from media_file f
    cross join lateral (
        select case when f.type in ('application/mbox', 'message/rfc822') then abs(mail_millis(f.t)::numeric - $3::bigint)
                    else 0 end as distance) d
    cross join lateral item_shown(f.shard_key, f.stream, f.t, f.item) i
    where f.shard_key = $1 and f.item = $2 and d.distance <= 86400000 and (d.distance = 0 or i.attributes ? 'utcAssumed')
) f
join media_source s on s.shard_key = f.shard_key and s.id = f.source
where f.rank = 1
