-- The import that stands for one which has been replaced, or else that one.
select id from import
where shard_key = ? and id in (select import_family(?, ?))
order by status in ('undone', 'replaced'), id <> ?, status <> 'done', started desc
limit 1
