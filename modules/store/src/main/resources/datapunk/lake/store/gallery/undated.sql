-- The media items without a time that are new, changed or gone, with the hash of their payloads and of the rules ($2).
with current as (
    select i.id, md5($2::text || string_agg(i.payload::text, '' order by i.payload))::uuid as versions
    from stream s
    join item i on i.shard_key = $1 and i.stream = s.id and i.t = '-infinity'
    where s.shard_key = $1 and s.kind = 'media'
    group by i.id
), grouped as (
    select id, versions from photo_part where shard_key = $1 and stored = 9223372036854775807
)
select id, c.versions
from current c
full join grouped g using (id)
where c.versions is null or c.versions is distinct from g.versions
