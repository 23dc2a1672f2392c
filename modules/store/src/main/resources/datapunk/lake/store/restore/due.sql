-- The pending deletions in their order, each with its subjects and the ID that the call needs. Items go in batches.
-- A removal of kinds that had to wait spares the imports that were made after the restore.
with due as (
    select * from removal_log where pending
)
select account, kind, array_agg(subject), null,
       jsonb_build_object('originals', coalesce(value -> 0 ->> 'originals', 'AUTO')), min(at)
from (select *, (row_number() over (partition by account, kind order by at) - 1) / 1000 as batch
      from due where kind in ('item', 'hidden')) i
group by account, kind, batch, 5
union all
select account, kind, array[subject],
       case kind when 'edit' then (select id::text from correction where (shard_key, md5(id::text)) = (account, subject))
                 when 'device' then (select id from live_device where (shard_key, md5(id)) = (account, subject))
                 when 'journal' then (select day || ' ' || device from journal where (shard_key, md5(id::text)) = (account, subject))
                 when 'kinds' then coalesce(value ->> 'import', (
                     select coalesce(string_agg(id::text, chr(10)) filter (where started < at or replaces is not null), '')
                     from import where shard_key = account and status not in ('undone', 'replaced')
                     having bool_or(started > at and replaces is null)))
                 else (select id::text from import where (shard_key, md5(id::text)) = (account, subject)) end,
       value, at
from due
where kind not in ('item', 'hidden') and (account, subject) not in (
    select j.shard_key, md5(j.id::text) from journal j join due d on (account, kind, subject) = (j.shard_key, 'device', md5(j.device)))
order by 6
