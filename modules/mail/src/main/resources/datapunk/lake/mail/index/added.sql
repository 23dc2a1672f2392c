-- The emails of some periods that have no row yet, with the headers that threads and labels depend on.
select mail_millis(i.t), i.id, i.payload, coalesce(i.people, '{}'),
       (select coalesce(jsonb_object_agg(key, value), '{}') from jsonb_each(i.attributes)
        where lower(key) in ('message-id', 'references', 'in-reply-to', 'x-gm-thrid', 'x-gmail-labels', 'from', 'list-id',
                             'mailing-list')),
       coalesce(i.title, '')
from unnest(?::bigint[], ?::bigint[]) d(first, last)
cross join lateral (
    select distinct on (t, id) shard_key, t, id, payload, title, people, attributes
    from item
    where shard_key = ? and stream = ? and t between mail_time(d.first) and mail_time(d.last)
    order by t, id, t_start desc nulls last, stated desc, payload desc
) i
where (select true from mail_message m where m.shard_key = i.shard_key and m.time = mail_millis(i.t) and m.id = i.id) is null
