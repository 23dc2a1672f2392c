-- Part of a read, so it waits neither for a standby nor for a lock, and skips a fenced account.
update session set used = now()
where secret_hash = (select secret_hash from session where secret_hash = $1 and not fence_blocks(shard_key)
                     for update skip locked)
  and set_config('synchronous_commit', 'local', true) = 'local'
