-- The entries of one account, or of all. That of a deleted or hidden item gets its marks, of which the first has the
-- choice about uploads.
select json_build_object(
    'account', l.account, 'created', l.created, 'kind', l.kind, 'subject', l.subject, 'at', l.at,
    'value', case when l.value is not null and not l.pending and m.marks is not null
                  then jsonb_set(m.marks, '{0, originals}', coalesce(l.value -> 'originals', '"AUTO"'))
                  else l.value end,
    'pending', l.pending)
from removal_log l
left join account a on a.shard_key = l.account and a.created = l.created
cross join entry_marks(a.shard_key, l.kind, l.subject) m
where l.account = coalesce(?::int, l.account)
