-- Keeps the lake from copying files later that a deletion would have removed if it had them.
update import i
set in_place = i.in_place || (select jsonb_object_agg(path, 'declined') from unnest(a.paths) path where i.in_place -> path is not null)
from (select ?::text[] as paths) a
where i.shard_key = ? and jsonb_exists_any(i.in_place, a.paths)
