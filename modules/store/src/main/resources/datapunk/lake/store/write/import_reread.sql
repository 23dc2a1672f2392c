-- The files of an import that has ended, for reading them again.
select i.sample,
       case when i.dropped = '{}' then i.given else (
           select coalesce(jsonb_agg(g order by n), '[]')
           from jsonb_array_elements(i.given) with ordinality as e(g, n)
           where original_key(g) <> all (i.dropped)) end,
       i.keep, i.status,
       exists (select from import o
               where o.shard_key = i.shard_key and o.replaces = i.id and o.status in ('queued', 'running', 'waiting')),
       i.without, i.options, i.options_path, i.dropped <> '{}' as dropped, i.connection
from import i where i.shard_key = ? and i.id = ?
-- A rewrite must not release the files that this returns.
for share of i
