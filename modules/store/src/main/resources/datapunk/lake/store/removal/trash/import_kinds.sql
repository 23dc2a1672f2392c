-- Those of some kinds that an import has.
select distinct s.kind
from (values (?::int, ?::uuid, ?::text[])) a(shard, id, kinds)
join stream s on s.shard_key = a.shard and s.kind = any (a.kinds)
where exists (
    select from import_file l
    where l.shard_key = a.shard and l.import_id = a.id
      and exists (select from support u where u.shard_key = a.shard and u.reading_id = l.reading_id and u.stream = s.id offset 0))
