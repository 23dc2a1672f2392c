insert into media_state (shard_key)
select shard_key from account where shard_key = $1 and deleted is null and fence is distinct from 'gone'
on conflict (shard_key) do update set gen = media_state.gen
returning secret
