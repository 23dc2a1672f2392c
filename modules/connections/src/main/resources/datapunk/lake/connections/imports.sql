select id from import
where shard_key = ? and connection = ? and status not in ('undone', 'replaced')
order by started desc
