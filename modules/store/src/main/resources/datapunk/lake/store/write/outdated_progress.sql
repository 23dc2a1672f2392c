-- How many imports the lake has re-read by itself with some versions, and those for which a result awaits confirmation.
select (select count(distinct replaces) from import
        where shard_key = a.shard and automatic and attempt = a.versions and status in ('done', 'failed', 'replaced')),
       array(select distinct on (r.id) l.import_id
             from reading r
             join import_file l on l.shard_key = r.shard_key and l.reading_id = r.id and l.status = 'done' and l.read_again is null
             join import i on i.shard_key = l.shard_key and i.id = l.import_id
             where r.shard_key = a.shard and r.declined is not null
             order by r.id, i.started desc)
from (values (?::int, ?::text)) a(shard, versions)
