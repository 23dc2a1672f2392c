-- A process without the key waits for one that has it, and then only records that the secret is needed.
select shard_key, id, secret is null or key_id = k.key
from connection, (select ?::text as key) k
where due <= now()
  and (secret is null or key_id = k.key
       or due < now() - interval '10 minutes' and problem_code is null)
  and shard_key not in (select shard_key from account where fence is not null or disabled or deleted is not null)
order by due
