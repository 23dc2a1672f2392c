-- An import whose files will be located, if there is one. $2: the places that this process can read.
-- The files of another place are given up after a while, because its host or data folder may be gone permanently.
select from import i
where i.shard_key = $1 and i.status not in ('undone', 'replaced') and not i.paused
  and (i.finished is null or i.place = any ($2::text[]) or i.finished > now() - interval '10 minutes')
  and media_unscanned(i.shard_key, i.id)
limit 1
