-- Clears what lies of a device in the quarantine of its gateway, of one day or of all. A message that could not be
-- read names its sender only by its topic.
update rejected_message m
set message = null, senders = '{}',
    rejects = (select jsonb_agg(r || '{"fragment": ""}') from jsonb_array_elements(m.rejects) r)
from live_device d join journal j on j.shard_key = d.shard_key and j.device = d.gateway
where d.shard_key = ? and d.id = ? and j.day = coalesce(?::date, j.day)
  and m.shard_key = j.shard_key and m.journal = j.id and m.senders && array[d.tag, 'owntracks/' || d.tag]
