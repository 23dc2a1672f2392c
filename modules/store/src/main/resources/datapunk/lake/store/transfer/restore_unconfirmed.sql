-- Another shard may have the member, so on a shard the copy is read-only until the others have been asked.
update account
set fence = (select 'unconfirmed' from shard_state where sharded), move_epoch = 0, move_shard = ''
where shard_key = ?
