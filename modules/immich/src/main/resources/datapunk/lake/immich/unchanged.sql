select a.id
from unnest($2::uuid[], $3::bigint[], $4::text[]) a(id, time, version)
where exists (select from removed_item r where r.shard_key = $1 and r.id = a.id and r.deleted) or exists (
    select from stored_item i
    where i.shard_key = $1 and i.t = mail_time(a.time) and i.id = a.id and i.attributes ->> 'version' = a.version
      and i.stream = (select id::int from stream where shard_key = $1 and feed = 'immich' and kind = 'media')
    offset 0)
