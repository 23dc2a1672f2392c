-- The names of some photos, videos and sidecars that are marked as deleted.
select distinct s.feed <> 'google.photos', coalesce(i.attributes ->> 'folder', ''), i.attributes ->> 'fileName'
from removed_item r
join stream s on s.shard_key = r.shard_key and s.id = r.stream and s.feed in ('media', 'xmp', 'google.photos')
join stored_item i on i.shard_key = r.shard_key and i.stream = r.stream and i.t = r.t and i.id = r.id
where r.shard_key = ? and r.id = any (?) and i.attributes -> 'fileName' is not null
