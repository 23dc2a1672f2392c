select shard_key, name from account
where deleted is null and coalesce(fence, '') not in ('receiving', 'arriving')
order by shard_key
