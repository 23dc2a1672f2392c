-- Records whether the attachments of some entries go with them, also those that later imports bring.
update removed_item set attachments = a.is_wanted and entry <> all (a.keeping)
from (values (?::int, ?::text[], ?::boolean, ?::text[])) a(shard, entries, is_wanted, keeping)
where shard_key = a.shard and entry = any (a.entries) and kind in ('chat', 'call', 'note', 'post')
