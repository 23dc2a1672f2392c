-- See RereadApi.OutdatedImport. The first value names the current versions.
select i.id, import_inputs.given,
       array(select key from jsonb_each_text(i.in_place) where value = 'changed'
             -- The paths of an account that has moved here are those of another machine.
             union select path from jsonb_to_recordset(i.given) g(path text) where i.place = 'moved'),
       case when i.status in ('done', 'failed') then (extract(epoch from i.finished) * 1000)::bigint end,
       case when i.attempt = a.versions then i.attempt_skipped end,
       coalesce(latest.status = 'failed', false),
       coalesce(latest.status in ('queued', 'running', 'waiting'), false),
       array(select g ->> 'name' from jsonb_array_elements(i.given) g where i.dropped <> '{}' and original_key(g) = any (i.dropped)
             except select g ->> 'name' from jsonb_array_elements(import_inputs.given) g)
from (values (?::text, ?::int, ?::uuid[])) a(versions, shard, ids)
join import i on i.shard_key = a.shard and i.id = any (a.ids)
cross join lateral (
    select coalesce(jsonb_agg(g order by n), '[]') as given
    from jsonb_array_elements(i.given) with ordinality as e(g, n)
    where i.dropped = '{}' or original_key(g) <> all (i.dropped)) import_inputs
left join (
    select distinct on (replaces) replaces, status from import where shard_key = ? and automatic order by replaces, started desc
) latest on latest.replaces = i.id
