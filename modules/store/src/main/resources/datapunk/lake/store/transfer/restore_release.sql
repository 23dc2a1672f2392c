-- An expired lock is found by originals/released.sql. An upload that waits for its import keeps the lock that it has.
insert into original_lock (shard_key, place, key, deleting, until)
select ?, ?, key, true, now() from unnest(?::text[]) as key
on conflict do nothing
