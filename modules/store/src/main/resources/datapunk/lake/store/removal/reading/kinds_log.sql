select log_removal(shard, 'kinds', md5(value::text), value)
from (select ?::int, jsonb_build_object('import', ?::uuid, 'kinds', array(select unnest(?::text[]) order by 1))) a(shard, value)
