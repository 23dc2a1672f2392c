-- Takes over the deletions as they are.
insert into removal_log
select * from jsonb_populate_recordset(null::removal_log, ?::jsonb) where is_deletion(kind)
on conflict (account, created, kind, subject) do update
set at = excluded.at, value = excluded.value, pending = excluded.pending
