-- Those of some files that are still kept, and that no import is reading.
select k.key
from (values (?::int)) a(shard)
cross join kept_originals(a.shard) k
join import i on i.shard_key = a.shard and i.id = k.import_id
where k.key in (select unnest(?::text[]))
group by k.key
having not bool_or(i.status in ('queued', 'running', 'waiting'))
