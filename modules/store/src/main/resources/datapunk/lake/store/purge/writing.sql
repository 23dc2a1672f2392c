-- The other transactions that hold one of the account's locks. They may still commit what they derived from its rows.
select from pg_locks
where locktype = 'advisory' and objsubid = 2 and classid = ?::int::oid and pid <> pg_backend_pid()
  and database = (select oid from pg_database where datname = current_database())
