update rejected_message
set message = null, rejects = (select jsonb_agg(r || '{"fragment": ""}') from jsonb_array_elements(rejects) r)
where shard_key = ? and id = any (?)
