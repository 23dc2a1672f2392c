update removed_item set uploads = array(select distinct unnest(uploads || ?::text[]))
where shard_key = ? and entry = any (?::text[])
