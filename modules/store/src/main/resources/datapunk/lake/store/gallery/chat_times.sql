-- The chat files whose time has changed, among all ($2) or those of some days ($3). Accounts without chats are skipped.
select update_chat_photo_times($1, case when not $2::boolean then $3::int[] end)
where exists (select from stream where shard_key = $1 and kind = 'chat')
   or exists (select from chat_photo_time where shard_key = $1)
