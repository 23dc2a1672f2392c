-- Messages in quarantine that came in a time or tell of it. That they had rejected records stays.
update rejected_message
set message = null,
    rejects = (select jsonb_agg(r || '{"fragment": ""}') from jsonb_array_elements(rejects) r)
from (values (?::int, int8range(?, ?))) deleted(shard, during)
where shard_key = shard and message is not null and (during @> received or during && int8range(first, last, '[]'))
