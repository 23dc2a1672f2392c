-- Originals that an import has released, and those that never got an import or that were copies of media.
select i.shard_key, i.id, original_key(g)
from import i cross join jsonb_array_elements(i.given) g
where i.given @> '[{"kept": true}]' and i.place in ('', ?, ?) and (g ->> 'kept')::boolean
  and i.status not in ('queued', 'running', 'waiting')
  and i.shard_key not in (select shard_key from account where fence is not null)
  and (i.status = 'undone' or not i.keep or i.dropped <> '{}')
  and case when i.status = 'undone' then true
           when not i.keep or original_key(g) = any (i.dropped) then original_key(g) not in (select key from media_unsaved())
               and (not i.keep or pg_try_advisory_xact_lock(backup_lock()))
      end
union
(select shard_key, null, key from original_lock
 where place = ? and until <= now() - case when deleting then interval '0' else interval '7 days' end
   and shard_key not in (select shard_key from account where fence is not null)
 limit 10000)
order by 1, 2
