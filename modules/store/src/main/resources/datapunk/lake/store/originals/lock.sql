-- Locks originals for storing or for deleting. Several processes may store the same one.
insert into original_lock as l (shard_key, place, key, deleting, until)
select split_part(k, '/', 1)::int, ?, k, ?, now() + make_interval(secs => ?)
from unnest(?::text[]) k order by k
on conflict (shard_key, place, key) do update set deleting = excluded.deleting, until = excluded.until
where l.until <= now() or not (l.deleting or excluded.deleting)
returning key
