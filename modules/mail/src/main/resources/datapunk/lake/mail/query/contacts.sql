-- All versions of all cards. A revision matters only among several with the same UID.
-- Once a sync has dated a change, the versions without a revision are older.
select i.id, coalesce(i.title, ''), coalesce(i.body, ''), coalesce(i.people, '{}'), coalesce(i.links, '{}'), s.feed,
       u.uid, coalesce(i.attributes ? 'sharedUid', false),
       case when count(*) over versions > 1
            then coalesce(card_revision(i.attributes ->> 'REV'),
                          case when bool_or(i.attributes ? 'X-LAKE-SERVER-REV') over versions then 0 end) end
from stream s
join item i on i.shard_key = $1 and i.stream = s.id::int and i.t = '-infinity'
cross join lateral (
    select replace(lower(coalesce(i.attributes #>> '{UID,value}', i.attributes ->> 'UID', '')), 'urn:uuid:', '') as uid) u
where s.shard_key = $1 and s.kind = 'contact'
window versions as (partition by coalesce(nullif(u.uid, ''), i.id::text))
order by i.id, i.stated desc, i.payload desc
