-- The items after $2 that have a file. Emails with one Message-ID are told apart by their time.
-- A saved copy has the whole path or URL of its source. The folders in that are no part of the import, and stay private.
select f.item, coalesce(nullif(mail_millis(f.t), '-9223372036854775808'::bigint), 9223372036854775807),
       min(regexp_replace(coalesce(nullif(f.path, ''), s.name), '^(/|\w+://)(((?!!/).)*(?<!!)/)?', '')),
       bool_or(f.type = 'application/mbox'),
       coalesce(array_agg(distinct s.key) filter (where s.origin = 'upload'), '{}')
from (select distinct item from media_file where shard_key = $1 and item > $2 order by item limit 2000) page
join media_file f on f.shard_key = $1 and f.item = page.item
join media_source s on s.shard_key = $1 and s.id = f.source
where exists (select from item_stored($1, f.stream, f.t, f.item))
group by f.item, f.t
order by f.item, f.t
