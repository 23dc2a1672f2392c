-- The entries of one account, or of all. That of an item gets its marks, of which the first has the choice about uploads.
select to_jsonb(l) || jsonb_build_object('value', case when l.kind = 'item' and l.value is not null and not l.pending
    then coalesce(jsonb_set(deleted_marks(a.shard_key, l.subject), '{0, originals}', coalesce(l.value -> 'originals', '"AUTO"')), l.value)
    else l.value end)
from removal_log l
left join account a on a.shard_key = l.account and a.created = l.created
where l.account = coalesce(?::int, l.account)
