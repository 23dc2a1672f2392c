-- Part of a read, so the update waits neither for a standby nor for a lock, and skips a fenced account.
with used as (
    update api_key set last_used = now()
    where key_hash = (select key_hash from api_key
                      where key_hash = $1 and (last_used is null or last_used < now() - interval '1 minute')
                        and (expires is null or expires > now()) and not fence_blocks(shard_key)
                      for update skip locked)
      and set_config('synchronous_commit', 'local', true) = 'local'
)
select k.shard_key, a.name as account, k.id, k.name, k.kinds, k.created, k.last_used, k.expires, a.disabled,
       coalesce(k.expires <= now(), false) as expired
from api_key k join account a using (shard_key)
where k.key_hash = $1
