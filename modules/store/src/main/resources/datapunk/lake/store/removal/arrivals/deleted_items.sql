select id, stream, case when not any_time then mail_millis(t) end, conversation, spared
from removed_item
where shard_key = ? and id = any (?) and deleted
