-- An import whose media have not been located yet, if there is one. $2: only this import, unless it is null.
select from import i
where i.shard_key = $1 and i.status not in ('undone', 'replaced') and not i.paused
  and ($2::uuid is null or i.id = $2) and media_unscanned(i.shard_key, i.id)
limit 1
