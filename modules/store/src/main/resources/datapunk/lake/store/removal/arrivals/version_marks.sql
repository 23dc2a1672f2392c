-- Where edits can change the ID of a hidden or deleted item: its stream, and its time if that stays the same.
select distinct r.stream, case when not s.changes_day and s.feed <> 'imessage' then mail_millis(r.t) end
from removed_item r
join editable_stream s on s.shard_key = r.shard_key and s.id = r.stream and s.changes_id
where r.shard_key = ? and not r.conversation
