-- Has the cleaner delete some stored files. It checks again that nothing needs them.
insert into original_lock (shard_key, place, key, deleting, until)
select split_part(key, '/', 1)::int, ?, key, true, now()
from unnest(?::text[]) key
where split_part(key, '/', 1)::int not in (select shard_key from account where fence is not null)
on conflict do nothing
