update import set message = concat_ws(' ', message, sentence)
from (select ?::text as sentence) asked
where shard_key = ? and id = ? and strpos(coalesce(message, ''), sentence) = 0
