-- Adds the entries that are newer. The first parameter says whether deletions become pending too.
insert into removal_log as l
select account, created, kind, subject, at, value, ?::boolean or not is_deletion(kind)
from jsonb_populate_recordset(null::removal_log, ?::jsonb)
on conflict (account, created, kind, subject) do update
set at = excluded.at, value = excluded.value, pending = excluded.pending
where excluded.at > l.at
