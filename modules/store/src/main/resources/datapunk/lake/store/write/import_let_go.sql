-- Imports that were let go in good order, or lost with a connection by a process that lives on, do not count as taken up in
-- vain.
update import set starts = starts - 1
where id = any (?) and starts > 0 and shard_key not in (select shard_key from account where fence is not null)
