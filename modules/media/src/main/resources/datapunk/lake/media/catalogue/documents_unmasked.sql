-- The next texts that were masked by rules before version $2.
select item, mail_millis(t) as millis, number from document_text
where shard_key = $1 and masking < $2 and text is not null
limit 1000
