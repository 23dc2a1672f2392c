-- The import that stands for one which the lake has re-read by itself, or else that one.
select id from import
where shard_key = ? and id in (select import_family(?, ?))
order by status in ('undone', 'replaced'), id <> ?, status <> 'done', started desc
limit 1
