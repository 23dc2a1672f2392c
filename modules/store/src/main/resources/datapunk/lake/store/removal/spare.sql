update removed_item set spared = array(select distinct unnest(spared || ?::uuid[]))
where shard_key = ? and entry = ? and id = ? and stream = ? and t = mail_time(?::bigint)
