-- What the user has also hidden singly is not among them.
select k.kind, count(*)
from unnest(?::text[]) k(kind)
join removal_hold h on h.holder = 'trash:' || k.kind and h.shard_key = ?
where not exists (select from removal_hold o where (o.holder, o.shard_key, o.entry) = ('user', h.shard_key, h.entry))
group by k.kind
