-- The hidden entries whose attachments go with them. It does not list single items that have none.
select distinct r.entry
from removed_item r
where r.shard_key = ? and r.attachments and not r.deleted and (r.conversation or exists (
    select from hidden_item i
    where i.id = r.id and i.shard_key = r.shard_key and i.stream = r.stream and i.t = r.t
      and (i.attributes -> 'attachments' is not null or r.kind = 'note' and i.media is not null)))
