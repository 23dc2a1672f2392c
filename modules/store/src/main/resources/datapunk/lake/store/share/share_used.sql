-- Part of a read, so it waits neither for a standby nor for a lock, and skips a fenced account.
update share_link set last_used = now()
where token_hash = (select token_hash from share_link
                    where shard_key = $1 and id = $2 and not fence_blocks(shard_key)
                      and (last_used is null or last_used not between now() - interval '1 minute' and now())
                    for update skip locked)
  and set_config('synchronous_commit', 'local', true) = 'local'
