-- The chat files whose time has changed, among all ($2) or those of some days ($3). It is skipped if there can be none.
select update_chat_photo_times($1, case when not $2::boolean then $3::int[] end)
where exists (select from chat_photo_time
              where shard_key = $1 and ($2 or item_day_of(photo_time(stored)) = any ($3::int[])))
   or exists (select from stream where shard_key = $1 and kind = 'chat')
      and (exists (select from import where shard_key = $1 and status in ('queued', 'running', 'waiting'))
           or exists (select from chat_file_source where shard_key = $1 and ($2 or item_day_of(t) = any ($3::int[]))))
