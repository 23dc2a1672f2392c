-- Locks the account's watermark, and returns whether the lake has been emptied since it was written.
insert into mail_state as s (shard_key, epoch)
select shard_key, epoch from generation where shard_key = ?
on conflict (shard_key) do update set epoch = s.epoch
returning s.epoch <> (select epoch from generation g where g.shard_key = s.shard_key)
