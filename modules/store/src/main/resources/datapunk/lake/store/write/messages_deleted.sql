-- Messages in quarantine that may tell of a time. That they had rejected records stays.
update rejected_message
set message = null,
    rejects = (select jsonb_agg(r || '{"fragment": ""}') from jsonb_array_elements(rejects) r)
where shard_key = ? and message is not null and last >= ? and first < ?
