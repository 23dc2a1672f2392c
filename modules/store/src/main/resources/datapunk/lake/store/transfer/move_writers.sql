-- The transactions that may be writing for an account. A lock with one key has its halves in classid and objid.
select virtualtransaction from pg_locks
where locktype = 'advisory' and objsubid = 1 and (classid::bigint << 32 | objid::bigint) = fence_lock(?)
  and database = (select oid from pg_database where datname = current_database())
