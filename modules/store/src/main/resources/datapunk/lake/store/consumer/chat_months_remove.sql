-- Removes the counts of a stream in the months that begin on some days, and returns their conversations.
with removed as (
    delete from conversation_month
    where shard_key = ? and stream = ?::int
      and month = any (array(select day_first(day) at time zone 'UTC' from unnest(?::int[]) day))
    returning conversation
)
select distinct conversation from removed
